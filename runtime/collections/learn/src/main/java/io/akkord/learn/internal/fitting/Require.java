package io.akkord.learn.internal.fitting;

import io.akkord.learn.data.LearnException;

/** Refuses settings of learners. */
public final class Require {

    private Require() {}

    public static void atLeast(String what, long value, long least) {
        that(value >= least, what, value, least + " or more");
    }

    public static void within(String what, long value, long least, long most) {
        that(least <= value && value <= most, what, value, least + " to " + most);
    }

    public static void positive(String what, double value) {
        that(value > 0 && Double.isFinite(value), what, value, "a finite number above 0");
    }

    public static void notNegative(String what, double value) {
        that(value >= 0 && Double.isFinite(value), what, value, "a finite number of 0 or more");
    }

    public static void share(String what, double value) {
        that(value > 0 && value <= 1, what, value, "a number above 0 and at most 1");
    }

    public static void belowOne(String what, double value) {
        that(value >= 0 && value < 1, what, value, "a number of 0 or more, below 1");
    }

    public static void that(boolean holds, String what, Object value, String wanted) {
        if (!holds) {
            throw new LearnException(what + " is " + value + "; give " + wanted);
        }
    }
}
