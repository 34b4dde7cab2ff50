package io.akkord.execution.value.type;

import io.akkord.api.AkkordException;
import org.jspecify.annotations.Nullable;

/** Bytes are not a value here: they are damaged, or a class is missing or has another shape on this node. */
public final class UndecodableException extends AkkordException {
    private static final long serialVersionUID = 1L;

    private transient boolean isFromElsewhere;
    private transient boolean isPermanent;

    public UndecodableException(String message) {
        super(message);
    }

    public UndecodableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** A failure that has nothing to do with the classes of this node. */
    public static UndecodableException permanent(String message, @Nullable Throwable cause) {
        UndecodableException failure = new UndecodableException(message, cause);
        failure.isPermanent = true;
        return failure;
    }

    /** Notes that the bytes were stored or received, and not just encoded with the same classes. */
    public UndecodableException fromElsewhere() {
        isFromElsewhere = true;
        return this;
    }

    /** Whether this is a failure to decode a value that a node with other versions of the classes may be able to decode. */
    public static boolean dependsOnCode(Throwable thrown) {
        return thrown instanceof UndecodableException failure && failure.isFromElsewhere && !failure.isPermanent;
    }
}
