package io.akkord.api;

/** Indicates that a task will not run again because worker processes repeatedly crashed while running it. */
public class QuarantinedException extends AkkordException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public QuarantinedException(String message) {
        super(message);
    }
}
