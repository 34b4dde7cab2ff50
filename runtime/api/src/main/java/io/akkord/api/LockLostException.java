package io.akkord.api;

/** A lock is not held by a {@link Fence} any more: somebody else may have had it since. */
public final class LockLostException extends AkkordException {

    private static final long serialVersionUID = 1L;

    public LockLostException(Fence fence) {
        super("lock \"" + fence.lock() + "\" is not held by token " + fence.token()
                + " any more: it was given back, or its"
                + " holder was not heard of for akkord.coordinator.lock-lease; take it again, and read anew");
    }
}
