package io.akkord.api;

/**
 * Indicates that a {@link Fence} no longer holds its lock. Another holder may have acquired the lock in the meantime.
 */
public final class LockLostException extends AkkordException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception for the fence that has lost its lock. */
    public LockLostException(Fence fence) {
        super("lock \"" + fence.lock() + "\" is not held by token " + fence.token()
                + " anymore: it was released, or its holder was unreachable for"
                + " akkord.coordinator.lock-lease; acquire the lock again and reread the data that it" + " protects");
    }
}
