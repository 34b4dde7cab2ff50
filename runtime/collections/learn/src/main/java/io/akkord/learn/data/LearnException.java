package io.akkord.learn.data;

import io.akkord.api.AkkordException;
import io.akkord.learn.data.internal.RowRefusals;

/**
 * Reports invalid training data, an invalid hyperparameter, or an unusable model file. The message explains the cause
 * and the remedy.
 */
public class LearnException extends AkkordException {

    /** The mark of {@link RowRefusals}. It is transient because the other fields of a failure are stored in the journal. */
    transient boolean isAboutOneRow;

    /** Creates an exception with the given message. */
    public LearnException(String message) {
        super(message);
    }

    /** Creates an exception with the given message and cause. */
    public LearnException(String message, Throwable cause) {
        super(message, cause);
    }
}
