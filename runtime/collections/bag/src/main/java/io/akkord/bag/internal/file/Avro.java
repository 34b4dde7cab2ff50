package io.akkord.bag.internal.file;

import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.formats.avro.AvroReader;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Avro's object container files. The library is loaded only where one is read. */
public record Avro<T>(RecordType<T> type) implements Format<T> {
    @Override
    public boolean canCut(Storage storage, StoredFile file) {
        return true;
    }

    @Override
    public Iterator<T> read(Storage storage, FileSplit split, StageScope scope) throws IOException {
        try {
            AvroReader reader = scope.closing(
                    new AvroReader(storage, split.file(), split.from(), split.to(), scope.largestRecord()));
            return new Feed<>() {
                @Override
                protected @Nullable T advance() throws IOException {
                    if (reader.next()) {
                        return reader.read(type.javaClass());
                    }
                    scope.release(reader);
                    return end();
                }
            };
        } catch (NoClassDefFoundError e) {
            throw new IOException("for Avro files add the dependency org.apache.avro:avro", e);
        }
    }
}
