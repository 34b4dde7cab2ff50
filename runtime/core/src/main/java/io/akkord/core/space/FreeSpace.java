package io.akkord.core.space;

/** What the free space of a node's disks allows. */
public interface FreeSpace {
    FreeSpace UNLIMITED = new FreeSpace() {
        @Override
        public boolean isAtLeast(SpaceLevel forbidding) {
            return forbidding == SpaceLevel.AMPLE;
        }

        @Override
        public String refusal() {
            return "";
        }

        @Override
        public String pause() {
            return "";
        }
    };

    /** Whether the present level forbids what the given one forbids. */
    boolean isAtLeast(SpaceLevel forbidding);

    /** Returns whether a cancellation can be recorded although nothing else is written. It may be what frees the disk. */
    default boolean makeRoomToCancel() {
        return true;
    }

    /** Why new graphs are rejected, and what to do about it. */
    String refusal();

    /** Why nothing is dispatched, and what to do about it. */
    String pause();
}
