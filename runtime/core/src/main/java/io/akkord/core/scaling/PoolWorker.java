package io.akkord.core.scaling;

/**
 * One of the workers that a scaler has started, at one moment.
 *
 * @param name unique in its pool
 * @param resultBytes of the results that it holds, in memory and on disk; 0 while all that graphs need is durable
 */
public record PoolWorker(String name, State state, long resultBytes) {

    /** Where it stands. Of those that may go, the earlier ones go first. */
    public enum State {
        /** The platform has found no place for it yet. */
        QUEUED,
        /** Its process runs, and is not registered: not yet, or no longer. */
        STARTING,
        IDLE,
        /** It has tasks, or does not say that it has none. */
        BUSY,
        LEAVING;

        public boolean isComing() {
            return this == QUEUED || this == STARTING;
        }

        public boolean hasJoined() {
            return this == IDLE || this == BUSY;
        }
    }
}
