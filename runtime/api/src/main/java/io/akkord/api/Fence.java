package io.akkord.api;

/**
 * Identifies one acquisition of a {@link FencedLock} by a fencing token. A fence can be passed to tasks. Guard writes
 * with {@link SharedVariable#under}, or send the token to an external system that rejects tokens below the highest
 * token it has seen.
 *
 * @param lock the name of the lock
 * @param token a number that is greater than the token of every earlier holder
 */
public record Fence(String lock, long token) {

    /** Creates a fence whose token must be positive. */
    public Fence {
        if (token < 1) {
            throw new IllegalArgumentException(
                    "the token is " + token + "; use the fence that the lock passed to your action");
        }
    }
}
