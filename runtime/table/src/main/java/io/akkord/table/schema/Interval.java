package io.akkord.table.schema;

import java.time.Duration;
import java.time.Period;

/** A value of SQL's {@code INTERVAL}: months and days, whose length depends on the date, and time. */
public record Interval(Period period, Duration time) {}
