package io.akkord.table;

import static io.akkord.table.Exprs.lit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.array.Chunked;
import io.akkord.array.DType;
import io.akkord.bag.Bag;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordsTest extends WithTables {
    enum Size {
        SMALL,
        LARGE
    }

    record Scalars(
            boolean is,
            byte b,
            short s,
            long l,
            float f,
            double d,
            char c,
            String text,
            BigInteger whole,
            BigDecimal decimal,
            UUID id,
            Size size,
            byte[] bytes) {}

    record Times(
            LocalDate date,
            LocalTime time,
            LocalDateTime local,
            Instant instant,
            Duration duration,
            Period period,
            OffsetTime offset) {}

    record Nested(
            Scalars scalars,
            List<Times> times,
            Map<LocalDate, List<String>> map,
            Optional<Integer> maybe,
            Set<Size> set,
            double[] numbers) {}

    record Line(long unitPrice, String itemName) {}

    private static Scalars scalars(Random random) {
        double[] doubles = {
            Double.NaN, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, Double.longBitsToDouble(random.nextLong())
        };
        String[] texts = {null, "", "NULL", " a\\\"'\n\0{,}", "\uD83D\uDE00"};
        byte[] bytes = new byte[random.nextInt(4)];
        random.nextBytes(bytes);
        return new Scalars(
                random.nextBoolean(),
                (byte) random.nextInt(),
                (short) random.nextInt(),
                random.nextLong(),
                random.nextFloat(),
                doubles[random.nextInt(4)],
                (char) random.nextInt(999),
                texts[random.nextInt(5)],
                new BigInteger(120, random),
                new BigDecimal(new BigInteger(120, random), 20),
                new UUID(random.nextLong(), random.nextLong()),
                Size.LARGE,
                bytes);
    }

    private static Times times(Random random) {
        LocalDate date = LocalDate.ofEpochDay(random.nextInt(-4_000_000, 4_000_000));
        LocalTime time = LocalTime.ofNanoOfDay(random.nextLong(86_400_000_000_000L));
        LocalTime micros = time.truncatedTo(ChronoUnit.MICROS);
        return new Times(
                random.nextInt(9) == 0 ? LocalDate.MAX : date,
                time,
                date.atTime(micros),
                Instant.EPOCH.plusNanos(random.nextLong() / 2),
                Duration.ofNanos(random.nextLong() / 1000 * 1000),
                Period.of(1, 2, random.nextInt(-9, 9)),
                micros.atOffset(ZoneOffset.ofTotalSeconds(1800 * random.nextInt(-5, 5))));
    }

    private static Nested nested(Random random) {
        return new Nested(
                random.nextBoolean() ? null : scalars(random),
                Arrays.asList(times(random), null),
                Map.of(times(random).date(), Arrays.asList("", null)),
                Optional.of(random.nextInt()).filter(n -> n > 0),
                Set.of(Size.SMALL),
                random.doubles(random.nextInt(3)).toArray());
    }

    @Test
    void recordsComeBackAsTheyWentInWhateverTheZoneOfTheProgram() {
        long seed = 20;
        Random random = new Random(seed);
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("America/St_Johns"));
        try {
            for (Function<Random, Record> draw :
                    List.<Function<Random, Record>>of(RecordsTest::scalars, RecordsTest::times, RecordsTest::nested)) {
                List<Record> records =
                        Stream.generate(() -> draw.apply(random)).limit(60).toList();
                Class<?> type = records.get(0).getClass();
                try (CachedTable stored = Tables.in(session).of(records).cache()) {
                    assertSame(stored.toList(type), records, seed);
                }
                assertSame(
                        tables.sql("select unnest({0}, max_depth := 2)", records)
                                .toList(type),
                        records,
                        seed);
            }
        } finally {
            TimeZone.setDefault(before);
        }
    }

    private static void assertSame(List<?> actual, List<?> expected, long seed) {
        assertThat(actual).hasSameSizeAs(expected);
        IntStream.range(0, actual.size())
                .forEach(i -> assertThat(actual.get(i))
                        .as("seed %d", seed)
                        .usingRecursiveComparison()
                        .withComparatorForType(Double::compare, Double.class)
                        .withComparatorForType(Float::compare, Float.class)
                        .isEqualTo(expected.get(i)));
    }

    @Test
    void componentsFindColumnsThatAreSpelledOtherwise() {
        assertThat(tables.sql("select 'tea' \"Item Name\", 3 unit_price, 0 more")
                        .toList(Line.class))
                .containsExactly(new Line(3, "tea"));
        assertRefused(
                () -> tables.sql("select 3 unit_prize where false").toList(Line.class),
                "Line.unitPrice",
                "did you mean \"unit_prize\"");
        assertRefused(() -> tables.sql("select 3 unit_price, 4 unitprice").toList(Line.class), "any of the columns");
    }

    @Test
    void aValueIsNeverChangedToFit() {
        Row row = tables.sql(
                        "select 9007199254740993 big, 19.99 price, null::int nothing, 1 / 3 third, timestamp '2026-01-01 10:00:00' clock, 'HUGE' size")
                .rows()
                .get(0);

        assertThat(row.getDouble("price")).isEqualTo(19.99);
        assertThat(row.get("nothing", Long.class)).isNull();
        assertRefused(() -> row.get("big", int.class), "\"big\"", "9007199254740993 is not a valid int");
        assertRefused(() -> row.getDouble("big"), "is not a valid double");
        assertRefused(() -> row.getLong("price"), "19.99 is not a valid long");
        assertRefused(() -> row.getLong("nothing"), "NULL is not a valid long");
        assertRefused(() -> row.get("third", float.class), "is not a valid float");
        assertRefused(() -> row.get("clock", Instant.class), "is not a valid Instant");
        assertRefused(() -> row.get("clock", LocalDate.class), "is not a valid LocalDate");
        assertRefused(() -> row.get("size", Size.class), "[SMALL, LARGE]");
    }

    @Test
    void rareTypesComeAsPlainValues() {
        assertThat(lines(tables.sql(
                        "select row(1, date '2026-01-02'), [1, 2]::int[2], 'a,)'::enum('a,)'), '[1]'::json, null, 18446744073709551615::ubigint,"
                                + " {'a \"b': interval '1 month 2 hours'}, union_value(n := 2), '101'::bit, [], len({0})",
                        List.of())))
                .containsExactly("[1, 2026-01-02] [1, 2] a,) [1] NULL 18446744073709551615 {a \"b=P1MT2H} 2 101 [] 0");
    }

    @Test
    void whatNoColumnHoldsIsRefused() {
        record Tree(List<Tree> children) {}
        record Job(Thread thread) {}

        assertRefused(() -> tables.of(List.of(), Tree.class), "Tree.children contains itself");
        assertRefused(() -> tables.of(List.of(), Job.class), "Job.thread");
        assertRefused(() -> tables.of(List.of(new Person(1, "\uD83D"))), "Person.name", "surrogate");
        assertRefused(() -> tables.sql("select '\uD83D'"), "SQL text", "surrogate");
        assertRefused(() -> lit(Duration.ofNanos(1)), "nanoseconds");
    }

    @Test
    void tablesBecomeBagsAndBagsTables() {
        record Price(BigDecimal amount) {}
        Bag<Price> fine = tables.sql("select 0.0123456789 amount").toBag(Price.class);

        assertThat(tables.of(orders.toBag(Order.class), Order.class).rows()).isEqualTo(orders.rows());
        assertRefused(() -> tables.of(fine, Price.class).rows(), "Price.amount", "more decimal places");
    }

    @Test
    void numbersBecomeAMatrix() {
        Chunked matrix = TableArrays.matrix(orders.where("customer <> 2").select("customer", "price"), DType.DOUBLE);

        assertThat(matrix.compute(session).data()).isEqualTo(new double[] {1, 200, 1, 50, 3, 40});
        assertRefused(() -> TableArrays.matrix(orders, DType.DOUBLE), "day VARCHAR");
        assertThatThrownBy(() ->
                        TableArrays.matrix(orders.select("discount"), DType.INT).compute(session))
                .hasMessageContaining("is not a valid int");
    }
}
