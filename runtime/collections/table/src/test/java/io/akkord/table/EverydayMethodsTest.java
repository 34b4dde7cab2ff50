package io.akkord.table;

import static io.akkord.table.Exprs.col;
import static io.akkord.table.Exprs.expr;
import static io.akkord.table.Exprs.struct;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EverydayMethodsTest extends WithTables {
    record Price(double price) {}

    record Running(int customer, double total) {}

    record Numbered(int id, Integer key) {}

    private Table numbered() {
        return tables.withPartitionBytes(1000)
                .of(IntStream.range(0, 300)
                        .mapToObj(id -> new Numbered(id, id % 7 == 0 ? null : id % 7))
                        .toList());
    }

    @Test
    void theFirstRowOfEachKeyIsKept() {
        assertThat(numbered().dropDuplicates("key").select("id").toList(int.class))
                .containsExactly(0, 1, 2, 3, 4, 5, 6);
        assertThat(numbered()
                        .orderBy("id desc")
                        .dropDuplicates("KEY")
                        .select("id")
                        .toList(int.class))
                .containsExactly(299, 298, 297, 296, 295, 294, 293);
        assertThat(lines(orders.select("day", "status").dropDuplicates().limit(2)))
                .containsExactly("mon F", "tue O");
        assertThat(lines(orders.dropDuplicates("customer", "day")
                        .dropDuplicates("day")
                        .select("day")))
                .containsExactlyInAnyOrder("mon", "tue");
        assertRefused(orders.dropDuplicates("custom")::rows, "custom");
    }

    @Test
    void nullIsFilledWithoutChangingATypeOrAValue() {
        Table holes = tables.sql("from values (9007199254740993, 1.25, 'nan'::float, 'a', date '2026-01-01'),"
                + " (null, null, null, null, null) t(id, price, ratio, name, day)");

        Table filled = holes.fillNull(0.0).fillNull("?").fillNull(LocalDate.of(2000, 1, 1));

        assertThat(filled.schema()).isEqualTo(holes.schema());
        assertThat(lines(filled)).containsExactly("9007199254740993 1.25 NaN a 2026-01-01", "0 0.00 0.0 ? 2000-01-01");
        assertThat(lines(holes.fillNull(Map.of("PRICE", 0.1, "name", "b")).fillNull(0.1, "ratio")))
                .last()
                .isEqualTo("NULL 0.10 0.1 b NULL");
        assertThat(lines(orders.fillNull(0.5).select("customer", "discount"))).contains("2 0.5");
        assertRefused(holes.fillNull(0.5)::rows, "id BIGINT cannot hold the DOUBLE");
        assertRefused(() -> holes.fillNull(1, "name"), "name VARCHAR cannot hold the INTEGER");
        assertRefused(() -> holes.fillNull(1, "prize"), "did you mean");
    }

    @Test
    void rowsWithNullAreDropped() {
        assertThat(orders.dropNulls().count()).isEqualTo(4);
        assertThat(orders.dropNulls("day", "price").count()).isEqualTo(5);
        assertThat(orders.dropNulls("day", "discount").count()).isEqualTo(4);
    }

    @Test
    void aFunctionGetsEachGroupWholeAndInOrder() {
        Table groups = numbered()
                .orderBy("id desc")
                .groupBy(col("key").as("rest"))
                .flatMapGroups(
                        Row.class,
                        "rest INTEGER, ids BIGINT[]",
                        (key, rows) -> List.of(new Row(
                                List.of("rest", "ids"),
                                Arrays.asList(
                                        key.get("rest"),
                                        rows.stream().map(row -> row.get("id")).toList()))));

        assertThat(groups.rows())
                .containsExactlyInAnyOrderElementsOf(tables.sql(
                                "select key as rest, list(id::bigint order by id desc) as ids from {0} group by 1",
                                numbered())
                        .rows());
        assertThat(groups.tasks().partitions(Row.class)).hasSizeGreaterThan(1);
    }

    private static List<Running> running(Row key, List<Price> prices) {
        double[] totals = prices.stream().mapToDouble(Price::price).toArray();
        Arrays.parallelPrefix(totals, Double::sum);
        return Arrays.stream(totals)
                .skip(1)
                .mapToObj(total -> new Running(key.names().isEmpty() ? 0 : (int) key.getLong("customer"), total))
                .toList();
    }

    @Test
    void aFunctionMayGiveAnyNumberOfRecordsForAGroup() {
        assertThat(lines(orders.groupBy("customer")
                        .flatMapGroups(Price.class, Running.class, EverydayMethodsTest::running)))
                .containsExactlyInAnyOrder("1 250.0", "2 410.0");
        assertThat(lines(orders.groupBy(new String[0])
                        .flatMapGroups(Price.class, Running.class, EverydayMethodsTest::running)))
                .containsExactly("0 250.0", "0 650.0", "0 660.0", "0 700.0");
        assertThat(orders.limit(0)
                        .groupBy(new String[0])
                        .flatMapGroups(Price.class, Running.class, EverydayMethodsTest::running)
                        .count())
                .isZero();
        assertRefused(
                () -> people.groupBy("id").flatMapGroups(Price.class, Running.class, EverydayMethodsTest::running),
                "no column for Price.price");
        assertRefused(
                orders.groupBy("day").flatMapGroups(Row.class, "n INTEGER", (key, rows) -> List.of(Map.of("n", 0.5)))
                        ::rows,
                "0.5 is not a valid Integer");
        assertRefused(
                orders.groupBy("day").flatMapGroups(Row.class, "n INTEGER", (key, rows) -> List.of(Map.of("m", 1)))
                        ::rows,
                "[m]");
    }

    /** A fetched row is the oracle. */
    @Test
    void aFunctionGetsTheValuesThatAFetchedRowHas() {
        Table table = tables.sql("""
                select ['a,b', null, 'NULL', 'null', '', ' x ', 'it''s', 'back\\slash', '"', '[', 'a=b', e'line\\nbreak', 'é😀', '\\'] as texts,
                  [0.1, 1e300, 'nan', '-inf', -0.0::double, null]::double[] as doubles, [0.1::float]::float[1] as floats,
                  12345678901234567890.123456789012345678 as exact, -0.5 as small, 170141183460469231731687303715884105727 as huge,
                  1::tinyint as a, 2::utinyint as b, 3::usmallint as c, 4::uinteger as d, 5::ubigint as e, true as f,
                  map {'k=1': [1, 2], '}': []} as nested, {'odd '': name': {'x': null::int}, 'null': [[1], null]} as inner,
                  row(1, 'a') as pair, row(1) as single, 'b'::enum('a', 'b') as choice, '{"a": [1]}'::json as document,
                  'infinity'::date as never, date '0044-03-15 (BC)' as ides, timestamp_ns '2026-01-02 03:04:05.123456789' as moment,
                  timestamptz '2026-01-02 03:04:05+02' as instant, time '03:04:05' as clock, interval '1 month 2 days 3 seconds' as span,
                  '00000000-0000-0000-0000-000000000001'::uuid as id, null as nothing""");
        JavaFunction shown = tables.function(Row.class, String.class, EverydayMethodsTest::withClasses);

        assertThat(table.select(shown.apply(struct())).toList(String.class))
                .containsExactly(withClasses(table.rows().get(0)));
    }

    private static String withClasses(Row row) {
        return row.names() + " " + row.values() + " "
                + row.values().stream()
                        .map(value -> value == null ? null : value.getClass())
                        .toList();
    }

    @Test
    void aFunctionTakesListsBytesAndRecords() {
        JavaFunction first = tables.function(double[].class, Double.class, values -> values[0]);
        JavaFunction hex = tables.function(byte[].class, String.class, Arrays::toString);
        JavaFunction blobs = tables.function(List.class, String.class, list -> Arrays.deepToString(list.toArray()));
        JavaFunction half = tables.function(Price.class, Double.class, price -> price.price() / 2);
        JavaFunction whole = tables.function(int[].class, Integer.class, values -> values[0]);

        assertThat(lines(orders.limit(1)
                        .select(
                                first.apply(expr("[customer]")),
                                first.apply(expr("null::int[]")),
                                hex.apply(new byte[] {0, -1}),
                                blobs.apply(expr("['\\x00\\x5C''a'::blob]")),
                                half.apply(struct("day", "price")))))
                .containsExactly("1.0 NULL [0, -1] [[0, 92, 39, 97]] 100.0");
        assertRefused(orders.select(whole.apply(expr("[1.5]")))::rows, "1.5 is not a valid int");
        assertRefused(orders.select(first.apply(col("price")))::rows, "is not a valid double[]");
        assertRefused(orders.select(blobs.apply(expr("['\"a,b\"'::json]")))::rows, "cast it to VARCHAR");
        assertRefused(
                tables.withTimeZone(ZoneId.of("Europe/Berlin"))
                        .sql("select {0}([timestamptz '1880-01-01 00:00:00+00'])", blobs)::rows,
                "UTC");
    }

    @Test
    void aFunctionReturnsListsMapsAndRowsOfADeclaredType() {
        JavaFunction letters = tables.function(String.class, List.class, name -> List.of(name.split("")));
        JavaFunction same = tables.function(Row.class, Row.class, row -> row);
        JavaFunction lengths = tables.function(String.class, Map.class, name -> Map.of(name, new BigDecimal("1.5")));

        assertThat(lines(people.limit(1)
                        .select(
                                letters.returning("text[]").apply(col("name")),
                                same.returning("struct(id bigint, name text, age int)")
                                        .apply(struct()),
                                lengths.returning("map(text, decimal(3, 1))").apply(col("name")))))
                .containsExactly("[A, d, a] {id=1, name=Ada, age=NULL} {Ada=1.5}");
        assertRefused(() -> letters.apply(col("name")), "returning(");
        assertRefused(people.select(letters.returning("int[]").apply(col("name")))::rows, "A is not a valid INTEGER");
    }
}
