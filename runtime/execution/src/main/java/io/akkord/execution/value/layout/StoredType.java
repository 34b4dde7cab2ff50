package io.akkord.execution.value.layout;

import io.akkord.execution.value.type.ClassFinder;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A class as one encoded value names it, with what its reader has found out about it. Used by one thread. */
public final class StoredType {
    private final String name;
    private final int shape;
    private @Nullable Class<?> type;
    private boolean isCompared;
    private @Nullable Migration migration;

    /** @param shape that of a record; 0 for any other class */
    public StoredType(String name, int shape) {
        this.name = name;
        this.shape = shape;
    }

    public String name() {
        return name;
    }

    public int shape() {
        return shape;
    }

    /** The class on this node; throws as {@link ClassFinder#find}. */
    public Class<?> type(ClassFinder classes) {
        if (type == null) {
            type = classes.find(name);
        }
        return type;
    }

    /** As {@link Members#migrationFrom}, computed once for each value. */
    public @Nullable Migration migration(Members present, int storedShape, Map<Integer, Layout> layouts) {
        if (!isCompared || (migration == null && storedShape != present.shape())) {
            migration = present.migrationFrom(
                    storedShape, layouts.get(present.layout().key()));
            isCompared = true;
        }
        return migration;
    }
}
