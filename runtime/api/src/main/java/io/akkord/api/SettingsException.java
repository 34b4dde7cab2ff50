package io.akkord.api;

/** Indicates an invalid setting. The message reports the key, the value and the allowed range. */
public final class SettingsException extends AkkordException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public SettingsException(String message) {
        super(message);
    }
}
