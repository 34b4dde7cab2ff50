package io.akkord.core.message;

/** How a replay departs from the calls of its earlier tries. The position of a constant travels, so only append. */
public enum Deviation {
    /** It makes a new call that only has pure tasks. */
    COMPUTES,
    /** It makes a new call that waits, and is pure otherwise. */
    WAITS,
    /** It makes a new call that may have an effect. */
    ACTS,
    RETURNS,
    THROWS,
    /** It repeats a call, but after more or fewer clock readings, random values or timers than before. */
    SHIFTS,
    /** It sets a timer of the length of a recorded one that another timer has taken. */
    REPEATS_TIMER,
    /** It throws because a class or a method is missing. */
    LACKS_CODE;

    /** Whether the replay has left out the calls that it names. */
    public boolean skips() {
        return this != SHIFTS && this != REPEATS_TIMER;
    }

    public boolean isThrown() {
        return this == THROWS || this == LACKS_CODE;
    }
}
