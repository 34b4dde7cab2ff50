package io.akkord.api;

/**
 * One holding of a {@link FencedLock}; a value that may be given to tasks. Write by {@link SharedVariable#under}, or send the token with each
 * write to a system outside that refuses tokens below the largest that it has seen.
 *
 * @param lock its name
 * @param token larger than that of every earlier holder
 */
public record Fence(String lock, long token) {

    public Fence {
        if (token < 1) {
            throw new IllegalArgumentException("the token is " + token + "; use the fence that the lock has given");
        }
    }
}
