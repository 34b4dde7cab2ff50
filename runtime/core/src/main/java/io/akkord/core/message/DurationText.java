package io.akkord.core.message;

import java.time.Duration;

/** Formats durations for error messages and log lines. */
public final class DurationText {

    private DurationText() {}

    /** Returns seconds, or a smaller unit where the fraction matters: {@code 3 s}, {@code 500 ms}. */
    public static String of(Duration time) {
        if (time.getNano() != 0 && time.abs().toDays() < 1) {
            return time.toMillis() == 0 ? time.toNanos() + " ns" : time.toMillis() + " ms";
        }
        return time.getSeconds() + " s";
    }
}
