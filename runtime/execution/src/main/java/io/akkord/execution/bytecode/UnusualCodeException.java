package io.akkord.execution.bytecode;

/** A method has no normal form, so its instructions are hashed as they are. */
final class UnusualCodeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnusualCodeException() {
        super(null, null, false, false);
    }
}
