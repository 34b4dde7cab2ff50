package io.akkord.core.quota;

/**
 * So many of its owner's slots a graph may use.
 *
 * @param number tells it from earlier shares of as many slots
 */
public record Share(long number, int slots) {

    /** What a supervisor begins with. */
    public static final Share NONE = new Share(0, 0);
}
