package io.akkord.api;

/**
 * Replaces a task's exception when its class is missing or not allowed in this JVM, or when its fields cannot be
 * serialized. The replacement preserves the original class name, message, stack trace and causes.
 */
public final class RemoteException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String type;

    /** Creates a replacement for an exception with the given class name and message. */
    public RemoteException(String type, String message) {
        super(message);
        this.type = type;
    }

    /** Returns the class name of the original exception. */
    public String type() {
        return type;
    }

    /** Returns the original message, prefixed with the original class name. */
    @Override
    public String getMessage() {
        return type + ": " + super.getMessage();
    }
}
