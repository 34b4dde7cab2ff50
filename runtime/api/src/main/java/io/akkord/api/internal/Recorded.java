package io.akkord.api.internal;

import io.akkord.api.Session;
import java.util.function.Supplier;

/**
 * Lets a collection do in the calling thread what would differ when the current task is replayed, such as listing files or
 * inventing a name. Outside of a task, nothing is recorded.
 */
public final class Recorded {

    private Recorded() {}

    /**
     * Returns a value that a replay of the current task gets again without asking the supplier.
     *
     * @param subject what the value is, as in "the images in /photos"; values of one subject are matched in their order
     * @param fresh must make no call through the task's session
     * @see RuntimeSession#recorded
     */
    public static <T> T value(String subject, Supplier<T> fresh) {
        return CurrentSession.isBound() ? RuntimeSession.of(Session.current()).recorded(subject, fresh) : fresh.get();
    }

    /** Returns a unique name for a graph, which is the same in a replay. */
    public static String name(String prefix) {
        return prefix + value("the name " + prefix, Surroundings::uniqueId);
    }

    /**
     * Returns whether this thread runs a workflow that records what its collections read.
     *
     * @see RuntimeSession#recordsCollections
     */
    public static boolean recordsCollections() {
        return CurrentSession.isBound() && RuntimeSession.of(Session.current()).recordsCollections();
    }

    /** Returns whether this thread runs a workflow that does not record its collections, so that they must make no call to do so. */
    public static boolean cannotRecordCollections() {
        return CurrentSession.isBound() && !recordsCollections();
    }

    /**
     * Returns whether a collection may make the calls of a patch, which a program always may.
     *
     * @see Session#patched
     */
    public static boolean patched(String name) {
        return !CurrentSession.isBound()
                || (recordsCollections() && Session.current().patched(name));
    }

    /** See {@link RuntimeSession#mayAdd}. */
    public static boolean mayAdd(String change) {
        return !CurrentSession.isBound() || RuntimeSession.of(Session.current()).mayAdd(change);
    }
}
