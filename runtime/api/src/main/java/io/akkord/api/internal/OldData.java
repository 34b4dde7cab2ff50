package io.akkord.api.internal;

import java.util.Optional;
import java.util.ServiceLoader;

/** Finds the parts of the module that opens the data of earlier releases. Each part is a service. Safe for use by several threads. */
public final class OldData {

    private static final ClassValue<Optional<?>> PARTS = new ClassValue<>() {
        @Override
        protected Optional<?> computeValue(Class<?> part) {
            return ServiceLoader.load(part, part.getClassLoader()).findFirst();
        }
    };

    private OldData() {}

    /** Returns nothing if the module is not on the class path. */
    public static <T> Optional<T> find(Class<T> part) {
        return PARTS.get(part).map(part::cast);
    }

    /**
     * Returns a part that some data needs.
     *
     * @param data what an earlier release has stored, as in "the journal in /data"
     * @throws MissingException if the module is not on the class path
     */
    public static <T> T require(Class<T> part, String data) {
        return find(part).orElseThrow(() -> new MissingException(data));
    }

    /** The data is refused like any that cannot be read, and opens once the module is there. */
    public static final class MissingException extends IllegalArgumentException {
        private MissingException(String data) {
            super(
                    data
                            + " was stored by an earlier release of Akkord; add the artifact io.akkord:akkord-legacy to the class path");
        }
    }
}
