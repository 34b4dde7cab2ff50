package io.akkord.legacy.stream;

/** How many records were written so far, and how many did not count. */
public record Tally(long written, long late, long poison) {

    public static final Tally NONE = new Tally(0, 0, 0);
}
