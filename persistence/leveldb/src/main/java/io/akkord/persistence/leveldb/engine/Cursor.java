package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.KeyVersion;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Hands out versions in their order, and reads no further than it is asked to. It must not be used after a failure. */
interface Cursor {

    /** The next version, or null from the end on. */
    @Nullable
    KeyVersion next() throws IOException;

    static Cursor of(Iterator<KeyVersion> versions) {
        return () -> versions.hasNext() ? versions.next() : null;
    }

    /** Opens the cursor of a part. */
    interface Opener<T> {
        Cursor open(T part) throws IOException;
    }

    /** The versions of one part after the other. */
    static <T> Cursor chain(List<T> parts, Opener<T> opener) {
        Iterator<T> rest = parts.iterator();
        return new Cursor() {
            private Cursor current = () -> null;

            @Override
            public @Nullable KeyVersion next() throws IOException {
                KeyVersion next = current.next();
                while (next == null && rest.hasNext()) {
                    current = opener.open(rest.next());
                    next = current.next();
                }
                return next;
            }
        };
    }
}
