package io.akkord.table;

import static io.akkord.table.Exprs.col;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.table.schema.TableException;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import org.junit.jupiter.api.Test;

class JavaFunctionTest extends WithTables {
    private JavaFunction times(long factor) {
        return tables.function(Long.class, Long.class, n -> n * factor);
    }

    @Test
    void twoVersionsOfAFunctionStandSideBySide() {
        assertThat(lines(tables.sql(
                        "select {1}(id), {2}(id), {1}(5) from {0} where {1}(id) > 2", people, times(2), times(3))))
                .containsExactly("4 6 10", "8 12 10");
        assertThat(times(2).name().sql()).isEqualTo(times(2).name().sql());
    }

    @Test
    void aFunctionGetsNullsOnlyIfItAsksForThem() {
        JavaFunction text =
                tables.function(Double.class, String.class, n -> n == null ? "none" : n == 0 ? null : "some");

        assertThat(lines(orders.where("customer > 1")
                        .select(text.apply(col("discount")), text.takingNulls().apply(col("discount")))))
                .containsExactly("some some", "NULL none", "NULL NULL");
    }

    @Test
    void argumentsAndResultsKeepTheirValues() {
        JavaFunction times = tables.function(
                LocalDate.class, LocalDateTime.class, Instant.class, String.class, (a, b, c) -> a + " " + b + " " + c);
        JavaFunction person = tables.function(
                BigDecimal.class,
                DayOfWeek.class,
                Person.class,
                (n, day) -> new Person(day.getValue(), n + "\uD83D\uDE00"));

        assertThat(lines(tables.sql(
                        "select {0}('1500-01-01', '1900-03-29 02:30:00.000000001'::timestamp_ns, '1969-01-01 01:00:00.5+01'), {1}(0.12345678901234567890123, 'FRIDAY')",
                        times, person)))
                .containsExactly(
                        "1500-01-01 1900-03-29T02:30:00.000000001 1969-01-01T00:00:00.500Z {id=5, name=0.12345678901234567890123\uD83D\uDE00}");
        assertRefused(
                () -> orders.select(times(2).apply(col("price"))).rows(), "takes (BIGINT) is called with (DOUBLE)");
        JavaFunction narrow = tables.function(Integer.class, Integer.class, n -> n);
        assertRefused(tables.sql("select {0}(i) from range(1) t(i)", narrow)::rows, "Long for BIGINT", "cast");
        assertRefused(() -> tables.function(Thread.class, String.class, Thread::getName), "cannot accept a Thread");
    }

    @Test
    void whatAFunctionThrowsIsTheCause() {
        JavaFunction parse = tables.function(String.class, int.class, Integer::parseInt);

        assertThatThrownBy(() -> people.select(parse.apply(col("name"))).rows())
                .isInstanceOf(TableException.class)
                .hasMessageContaining("[Ada]")
                .hasCauseInstanceOf(NumberFormatException.class);
    }
}
