package io.akkord.table.schema;

import java.time.Duration;
import java.time.Period;

/**
 * Represents a value of the SQL type {@code INTERVAL}.
 *
 * @param period the months and days, whose length depends on the date to which they are added
 * @param time the part that has a fixed duration
 */
public record Interval(Period period, Duration time) {
    /** Returns the interval in ISO 8601 format, such as {@code P1M2DT3H}. */
    @Override
    public String toString() {
        return period.isZero()
                ? time.toString()
                : period + (time.isZero() ? "" : time.toString().substring(1));
    }
}
