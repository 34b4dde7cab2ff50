package io.akkord.core.graph;

import io.akkord.api.Attributes;
import io.akkord.api.Attributes.Key;
import java.util.Optional;

/**
 * Options that a graph keeps from its start, because its replays and hashes depend on them. They are attributes of its {@link
 * ProgramCode}. Programs get the defaults, and the module for old data sets the others.
 *
 * @param storedBy the earlier release that has stored the graph, such as "0.4"; that module then names its records and operations
 * @param hasLenientValues whether a value whose copy would differ is sent with a warning instead of being refused
 * @param recordsCollections whether a collection in a workflow records what it reads
 * @param namesFusedSteps whether a failure names a fused chain by its operations
 * @param mergesEqualTasks whether all pure tasks are mergeable
 * @param checksOwnClassOnly whether a fingerprint ends at the operation's class, and static fields are not compared
 */
public record Conventions(
        Optional<String> storedBy,
        boolean hasLenientValues,
        boolean recordsCollections,
        boolean namesFusedSteps,
        boolean mergesEqualTasks,
        boolean checksOwnClassOnly) {

    public static final Conventions DEFAULT = new Conventions(Optional.empty(), false, true, true, false, false);

    public static final Conventions LENIENT = new Conventions(Optional.empty(), true, true, true, false, false);

    private static final Key<String> STORED_BY = new Key<>("stored-by", text -> text);
    private static final Key<Boolean> LENIENT_VALUES = new Key<>("lenient-values", Boolean::valueOf);
    private static final Key<Boolean> UNRECORDED_COLLECTIONS = new Key<>("unrecorded-collections", Boolean::valueOf);
    private static final Key<Boolean> UNNAMED_FUSED_STEPS = new Key<>("unnamed-fused-steps", Boolean::valueOf);
    private static final Key<Boolean> MERGED_TASKS = new Key<>("merged-tasks", Boolean::valueOf);
    private static final Key<Boolean> OWN_CLASS_ONLY = new Key<>("own-class-only", Boolean::valueOf);

    static Conventions of(Attributes attributes) {
        return new Conventions(
                attributes.get(STORED_BY),
                attributes.get(LENIENT_VALUES).orElse(false),
                !attributes.get(UNRECORDED_COLLECTIONS).orElse(false),
                !attributes.get(UNNAMED_FUSED_STEPS).orElse(false),
                attributes.get(MERGED_TASKS).orElse(false),
                attributes.get(OWN_CLASS_ONLY).orElse(false));
    }

    Attributes writeTo(Attributes attributes) {
        Attributes all =
                storedBy.map(release -> attributes.with(STORED_BY, release)).orElse(attributes.without(STORED_BY));
        all = flag(all, LENIENT_VALUES, hasLenientValues);
        all = flag(all, UNRECORDED_COLLECTIONS, !recordsCollections);
        all = flag(all, MERGED_TASKS, mergesEqualTasks);
        all = flag(all, OWN_CLASS_ONLY, checksOwnClassOnly);
        return flag(all, UNNAMED_FUSED_STEPS, !namesFusedSteps);
    }

    private static Attributes flag(Attributes attributes, Key<Boolean> key, boolean isSet) {
        return isSet ? attributes.with(key, true) : attributes.without(key);
    }

    /** Returns those of a graph that this one starts. It gets the same values and tasks, and has no history yet. */
    public Conventions inherited() {
        return new Conventions(Optional.empty(), hasLenientValues, true, true, mergesEqualTasks, false);
    }
}
