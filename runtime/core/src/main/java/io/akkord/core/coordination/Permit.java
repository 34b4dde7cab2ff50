package io.akkord.core.coordination;

/** The places that one try of a task needs of its limits, from when they are asked for. Safe for use by several threads. */
public interface Permit {

    /** Whether they are granted, and certainly not given to anybody else. */
    boolean isHeld();

    /** The body is about to begin; false if it must not, as the permit was left. */
    boolean begin();

    /** Whether the body has begun and not ended. */
    boolean isInUse();

    /** The body has ended, which gives the places back. */
    void end();

    /** The task has no slot and waits for none: gives the places back unless they are in use. */
    void leave();
}
