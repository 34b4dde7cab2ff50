package io.akkord.core.attribute;

import io.akkord.api.Attributes;
import io.akkord.api.GraphRejectedException;

/** Carries the attributes of a refusal as the cause of the exception that a client throws for it. */
public final class RefusalException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Attributes attributes;

    private RefusalException(String message, Attributes attributes) {
        super(message, null, false, false);
        this.attributes = attributes;
    }

    public static GraphRejectedException rejection(String message, Attributes attributes) {
        GraphRejectedException rejection = new GraphRejectedException(message);
        if (!attributes.equals(Attributes.NONE)) {
            rejection.initCause(new RefusalException(message, attributes));
        }
        return rejection;
    }

    public static Attributes attributesOf(Throwable rejection) {
        return rejection.getCause() instanceof RefusalException cause ? cause.attributes : Attributes.NONE;
    }
}
