package io.akkord.execution.sweep;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;

/**
 * Notices in one run when a task captures a mutable part of the world as a copy, whose changes the check would not see.
 * Safe for use by several threads.
 */
public final class CapturedCopies {
    private final Object world;
    private final Set<Object> copied = Collections.newSetFromMap(new IdentityHashMap<>());
    private Optional<String> firstObjection = Optional.empty();

    public CapturedCopies(Object world) {
        this.world = world;
    }

    /** Explains why an object must not be copied, if it is or contains a mutable object that the world holds now. */
    public synchronized Optional<String> objectionTo(Object captured) {
        Set<Object> contents = WorldParts.mutableContentsOf(captured);
        copied.addAll(contents);
        Optional<String> objection = objectionToAny(contents);
        firstObjection = firstObjection.or(() -> objection);
        return objection;
    }

    /** Reports a refusal even if the program has caught it, and also a copy of something that the world has gained since. */
    public synchronized Optional<String> problem() {
        return firstObjection.or(() -> objectionToAny(copied)).map(objection -> "a task " + objection);
    }

    private Optional<String> objectionToAny(Set<Object> copies) {
        return WorldParts.pathOfAny(world, copies)
                .map(path -> "captures " + path + " as a copy, so the check would not see its changes; capture the"
                        + " world instead, register the part with withInstance, or make the copy yourself");
    }
}
