package io.akkord.stream.jdbc;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.zone.ZoneOffsetTransition;

/**
 * Gives offsets to the instants of a MariaDB or MySQL {@code TIMESTAMP} while the clocks go back. Elsewhere an offset is the local
 * time. Here the offsets run at half speed, so that the two passes through the repeated local times share their offsets in the
 * right order. All other offsets keep the meaning that they have in stored streams.
 */
record RepeatedHour(ZoneOffsetTransition change) {

    /** @param seconds the value of {@code UNIX_TIMESTAMP} for a row */
    long offset(BigDecimal seconds) {
        return firstOffset() + (seconds.movePointRight(6).longValue() - firstMicros()) / 2;
    }

    /** The least value of {@code UNIX_TIMESTAMP} that has this offset. */
    BigDecimal seconds(long offset) {
        return BigDecimal.valueOf(firstMicros() + 2 * (offset - firstOffset()), 6);
    }

    /** The last local time before the first pass. It is unambiguous, so an index can search for it. */
    LocalDateTime before() {
        return change.getDateTimeAfter().minusNanos(1000);
    }

    /** The local time at which the second pass has ended. */
    LocalDateTime after() {
        return change.getDateTimeBefore();
    }

    private long firstOffset() {
        return OffsetType.micros(change.getDateTimeAfter());
    }

    private long firstMicros() {
        return 1_000_000 * change.getDateTimeAfter().toEpochSecond(change.getOffsetBefore());
    }
}
