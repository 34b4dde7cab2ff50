package io.akkord.core.protocol;

import java.util.Arrays;
import java.util.List;

/** Reflection on the sealed interfaces of messages and events. */
public final class SealedTypes {

    private SealedTypes() {}

    /** Returns the records below a sealed type, also those in sealed groups. A non-sealed part has none. */
    public static List<Class<?>> records(Class<?> type) {
        if (type.isSealed()) {
            return Arrays.stream(type.getPermittedSubclasses())
                    .flatMap(permitted -> records(permitted).stream())
                    .toList();
        }
        return type.isRecord() ? List.of(type) : List.of();
    }
}
