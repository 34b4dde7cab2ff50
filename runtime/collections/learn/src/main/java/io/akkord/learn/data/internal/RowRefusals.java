package io.akkord.learn.data.internal;

import io.akkord.learn.data.LearnException;

/**
 * Marks the exceptions that a value in a single row causes, so that a caller in the same task can look for that row. A
 * subclass would change the class name that users see and that journals store.
 */
public final class RowRefusals {

    private RowRefusals() {}

    /** Returns a marked exception with the given message. */
    public static LearnException of(String message) {
        LearnException refusal = new LearnException(message);
        DataAccess.INSTANCE.markAsAboutOneRow(refusal);
        return refusal;
    }

    /** Returns whether the exception is marked. */
    public static boolean isAboutOneRow(LearnException refusal) {
        return DataAccess.INSTANCE.isAboutOneRow(refusal);
    }
}
