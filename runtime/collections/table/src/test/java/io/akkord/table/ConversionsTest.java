package io.akkord.table;

import static io.akkord.table.Exprs.expr;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.array.Block;
import io.akkord.array.Chunked;
import io.akkord.array.Create;
import io.akkord.array.DType;
import io.akkord.bag.Bags;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConversionsTest extends WithTables {
    private final Bags bags = Bags.in(session);

    @Test
    void rowsSurviveAListAndABag() {
        Table table = orders.with("nested", expr("{'when': date '2026-01-02', 'tags': [day, null], 'sum': 1.25}"))
                .with("counts", expr("map {day: customer}"))
                .with("numbers", expr("map {customer: 1}"))
                .with("nothing", expr("null"));
        List<Row> rows = table.rows();

        assertThat(tables.of(rows).rows()).isEqualTo(rows);
        assertThat(table.toList(Row.class)).isEqualTo(rows);
        assertThat(table.toBag(Row.class).toList()).isEqualTo(rows);
        assertThat(tables.of(table.toBag(Row.class), Row.class).rows()).isEqualTo(rows);
    }

    @Test
    void aColumnWithoutValuesFitsAnyType() {
        Table unknown = tables.of(orders.where("discount is null").rows());

        assertThat(orders.unionAll(unknown).schema()).isEqualTo(orders.schema());
        assertThat(lines(unknown.fillNull(1, "discount").select("discount"))).containsExactly("1");
    }

    @Test
    void pairsAndSingleValuesOfABagBecomeColumns() {
        var letters = bags.of(List.of("a", "b", "a"), 2);

        assertThat(tables.of(letters).schema()).hasToString("[value VARCHAR]");
        assertThat(tables.of(letters.frequencies()).orderBy("first").rows())
                .hasToString("[{first=a, second=2}, {first=b, second=1}]");
        assertThat(lines(tables.of(people.toBag(Person.class).groupBy(person -> person.id() < 2))
                        .where("first")))
                .containsExactly("true [{id=1, name=Ada}]");
        assertRefused(() -> tables.of(letters.filter(String::isEmpty)), "without any value");
    }

    @Test
    void theTypeOfAColumnHoldsTheValuesOfAllPartitions() {
        List<Map<String, Object>> maps = List.of(
                Map.of("id", 1, "price", 100, "ratio", 1),
                Map.of("id", 1L << 40, "price", new BigDecimal("0.125"), "ratio", 0.5),
                Map.of("late", List.of("x")));

        for (Table table : List.of(tables.ofMaps(maps), tables.of(bags.of(maps, 3)))) {
            assertThat(table.schema()).hasToString("[id BIGINT, price DECIMAL(13,3), ratio DOUBLE, late VARCHAR[]]");
            assertThat(lines(table))
                    .containsExactly("1 100.000 1.0 NULL", "1099511627776 0.125 0.5 NULL", "NULL NULL NULL [x]");
        }
        assertRefused(() -> tables.of(bags.of(List.of(Map.of("id", 1), Map.of("id", "1")), 2)), "\"id\" mixes");
        assertRefused(
                () -> tables.ofMaps(List.of(Map.of("id", 0.5), Map.of("id", Long.MAX_VALUE))), "not a valid Double");
        assertRefused(() -> tables.ofMaps(List.of(Map.of("id", 1), Map.of("ID", 2))), "two columns");
    }

    @Test
    void nullBecomesNaNAndListsBecomeColumnsOfAMatrix() {
        Table table = tables.sql("from values (1, [2, null], [4]::float[1]), (null, null, [5]) t(a, b, c)");
        double nan = Double.NaN;

        for (Table each : List.of(table, table.named("matrix"))) {
            assertThat(TableArrays.matrix(each, DType.DOUBLE).compute(session))
                    .isEqualTo(Block.of(new double[] {1, 2, nan, 4, nan, nan, nan, 5}, 2, 4));
        }
        assertThat(TableArrays.matrix(table.select("a"), DType.FLOAT)
                        .compute(session)
                        .floats())
                .containsExactly(1, Float.NaN);
        assertThatThrownBy(() -> TableArrays.matrix(table, DType.INT).compute(session))
                .hasMessageContaining("NULL is not a valid int");
        assertRefused(() -> TableArrays.matrix(orders.select(expr("range(customer)")), DType.LONG), "1 to 3 elements");
    }

    @Test
    void anArrayBecomesATable() {
        Chunked matrix = Create.arange(6).plus(1L << 60).reshape(3, 2).rechunk(2, 1);

        Table table = TableArrays.table(tables, matrix, "x", "y");

        assertThat(table.schema()).hasToString("[x BIGINT, y BIGINT]");
        assertThat(TableArrays.matrix(table, DType.LONG).compute(session)).isEqualTo(matrix.compute(session));
        assertThat(TableArrays.table(tables, Create.linspace(0, 1, 3).greater(0.2))
                        .rows())
                .hasToString("[{column0=false}, {column0=true}, {column0=true}]");
        assertThat(lines(TableArrays.table(tables, TableArrays.matrix(orders.select("discount"), DType.FLOAT))))
                .containsExactly("0.5", "0.0", "0.25", "NULL", "0.0");
        assertRefused(() -> TableArrays.table(tables, matrix, "x"), "2 columns");
        assertRefused(() -> TableArrays.table(tables, matrix.reshape(1, 3, 2)), "[1, 3, 2]");
    }
}
