package io.akkord.learn.network;

import io.akkord.learn.data.LearnException;

/** Refuses settings that make no sense. */
final class Require {
    private Require() {}

    static void that(boolean holds, String what, Object value, String instead) {
        if (!holds) {
            throw new LearnException("the " + what + " is " + value + "; give " + instead);
        }
    }

    static void positive(String what, int value) {
        that(value >= 1, what, value, "1 or more");
    }

    static void finiteAboveZero(String what, double value) {
        that(value > 0 && Double.isFinite(value), what, value, "a finite one above 0");
    }

    static void belowOne(String what, double value) {
        that(value >= 0 && value < 1, what, value, "one from 0 up, below 1");
    }
}
