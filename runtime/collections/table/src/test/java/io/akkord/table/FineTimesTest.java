package io.akkord.table;

import static io.akkord.table.Exprs.col;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares parameters that have nanoseconds with columns of each precision. Java's own comparison is the oracle. */
class FineTimesTest extends WithTables {
    private static final ZoneId ZONE = ZoneId.of("Asia/Kolkata");
    private static final LocalDateTime MIDNIGHT = LocalDate.of(2024, 1, 21).atStartOfDay();

    /** What each condition says of the sign of the column minus the parameter. */
    private static final Map<String, IntPredicate> CONDITIONS = new TreeMap<>(Map.of(
            "x < {0}", sign -> sign < 0,
            "{0} >= x", sign -> sign <= 0,
            "x >= {0}", sign -> sign >= 0,
            "x = {0}", sign -> sign == 0,
            "x is distinct from {0}", sign -> sign != 0,
            "x not in ({0}, {0})", sign -> sign != 0,
            "x between {0} and x", sign -> sign >= 0,
            "x > {0} + interval 1 hour - interval 60 minute", sign -> sign > 0));

    @ParameterizedTest
    @ValueSource(strings = {"date", "timestamp_s", "timestamp", "timestamptz", "timestamp_ns", "timestamptz_ns"})
    void aComparisonIsExact(String type) {
        Tables zoned = tables.withTimeZone(ZONE);
        Table column = zoned.sql("select unnest(['2024-01-20 23:59:59.999999', '2024-01-20 23:59:59.999999999',"
                + " '2024-01-21', '2024-01-21 00:00:00.000001', '" + (type.endsWith("_ns") ? 2200 : 9999)
                + "-12-31'])::"
                + type + " x");
        String conditions = String.join(", ", CONDITIONS.keySet());

        for (Object time : List.of(
                MIDNIGHT.minusNanos(1), MIDNIGHT.plusNanos(1).atZone(ZONE).toInstant())) {
            for (Row row : zoned.sql("select x, [" + conditions + "] from {1}", time, column)
                    .rows()) {
                int sign = instant(row.get(0)).compareTo(instant(time));
                assertThat(row.get(1))
                        .as("%s for %s and %s", conditions, row.get(0), time)
                        .isEqualTo(CONDITIONS.values().stream()
                                .map(holds -> holds.test(sign))
                                .collect(Collectors.toList()));
            }
        }
    }

    private static Instant instant(Object time) {
        return time instanceof Instant instant
                ? instant
                : (time instanceof LocalDate date ? date.atStartOfDay() : (LocalDateTime) time)
                        .atZone(ZONE)
                        .toInstant();
    }

    @Test
    void theMethodsOfATableTakeSuchTimesToo() {
        Instant now = Instant.parse("2027-01-15T08:00:00.123456789Z");
        Table paid = tables.sql("select timestamptz '2027-01-15 08:00:00.123456Z' paid, time '23:59:59.999999' t,"
                + " null::timestamptz ends");

        assertThat(paid.where("paid < {0} and coalesce(ends, {0}) = paid and t < {1}", now, LocalTime.MAX)
                        .where("paid > {0} - {1}", now, Duration.ofDays(7))
                        .where(col("paid").lt(LocalDate.of(9999, 12, 31).atTime(LocalTime.MAX)))
                        .count())
                .isOne();
    }

    @Test
    void aTimeIsNeverRoundedUpAndKeepsItsDigitsWhereItMeetsNothing() {
        LocalDateTime last = MIDNIGHT.minusNanos(1);

        assertThat(tables.sql("select {0}, {0}::date, day({0}), date_trunc('day', {0})", last)
                        .rows()
                        .get(0)
                        .values())
                .containsExactly(last, last.toLocalDate(), 20L, MIDNIGHT.minusDays(1));
        assertThatThrownBy(tables.sql("select {0}", last.withYear(9999))::rows).hasMessageContaining("9999");
    }
}
