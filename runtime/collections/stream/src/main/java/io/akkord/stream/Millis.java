package io.akkord.stream;

import java.math.BigDecimal;
import java.time.Duration;

/** Lengths of time as streams count them. */
final class Millis {

    private static final Duration LONGEST = Duration.ofDays(36_500);

    private Millis() {}

    /** @throws IllegalArgumentException if it is out of range, or no whole number of them */
    static long of(String what, Duration length, long least) {
        if (length.compareTo(Duration.ofMillis(least)) < 0
                || length.compareTo(LONGEST) > 0
                || length.toNanosPart() % 1_000_000 != 0) {
            throw new IllegalArgumentException(what + " must be a whole number of milliseconds between " + least
                    + " ms and 100 years, but is " + show(length));
        }
        return length.toMillis();
    }

    /** Formats any duration exactly, even one whose milliseconds have a fraction or overflow a long. */
    static String show(Duration length) {
        BigDecimal seconds = BigDecimal.valueOf(length.toSeconds()).add(BigDecimal.valueOf(length.toNanosPart(), 9));
        return seconds.movePointRight(3).stripTrailingZeros().toPlainString() + " ms";
    }
}
