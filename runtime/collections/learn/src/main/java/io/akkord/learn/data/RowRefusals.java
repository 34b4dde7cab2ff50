package io.akkord.learn.data;

import io.akkord.api.Internal;

/**
 * Marks the exceptions that a value in a single row causes, so that a caller in the same task can look for that row. A
 * subclass would change the class name that users see and that journals store.
 */
@Internal
public final class RowRefusals {

    private RowRefusals() {}

    /** Returns a marked exception with the given message. */
    public static LearnException of(String message) {
        LearnException refusal = new LearnException(message);
        refusal.isAboutOneRow = true;
        return refusal;
    }

    /** Returns whether the exception is marked. */
    public static boolean isAboutOneRow(LearnException refusal) {
        return refusal.isAboutOneRow;
    }
}
