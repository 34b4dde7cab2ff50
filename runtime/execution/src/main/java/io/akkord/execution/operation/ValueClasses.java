package io.akkord.execution.operation;

import io.akkord.core.graph.StaticValue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The user's classes in a graph's values. An operation can run their code without naming them, as when it sorts a list,
 * so that code belongs to what a name stands for. Safe for use by several threads.
 */
final class ValueClasses {

    private final Set<Class<?>> classes = ConcurrentHashMap.newKeySet(0);

    void add(Class<?> type) {
        classes.add(type);
    }

    /** Covers the methods that code outside the program may call, and the settings that these read. It is 0 if there are none. */
    long fingerprint() {
        long sum = 0;
        for (Class<?> type : classes) {
            if (Fingerprints.of(type) != Fingerprints.NONE && new RootPackage(type).hasCodeIn(type.getName())) {
                Reach.Result reach = Fingerprints.reach(type, "", false);
                sum += reach.reached();
                sum += reach.statics().stream()
                        .flatMap(field -> field.submit(false).stream())
                        .mapToLong(StaticValue::checksum)
                        .sum();
            }
        }
        return sum;
    }
}
