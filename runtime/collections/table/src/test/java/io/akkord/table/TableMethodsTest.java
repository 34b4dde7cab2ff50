package io.akkord.table;

import static io.akkord.table.Exprs.by;
import static io.akkord.table.Exprs.call;
import static io.akkord.table.Exprs.col;
import static io.akkord.table.Exprs.count;
import static io.akkord.table.Exprs.countDistinct;
import static io.akkord.table.Exprs.desc;
import static io.akkord.table.Exprs.expr;
import static io.akkord.table.Exprs.lag;
import static io.akkord.table.Exprs.left;
import static io.akkord.table.Exprs.lit;
import static io.akkord.table.Exprs.median;
import static io.akkord.table.Exprs.not;
import static io.akkord.table.Exprs.on;
import static io.akkord.table.Exprs.rank;
import static io.akkord.table.Exprs.right;
import static io.akkord.table.Exprs.sum;
import static io.akkord.table.Exprs.using;
import static io.akkord.table.Exprs.when;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.query.Relation;
import io.akkord.table.schema.Column;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TableMethodsTest extends WithTables {
    record Sale(String name, double total, int n, int rank) {}

    @Test
    void methodsAndSqlGoOnFromEachOther() {
        Table sales =
                orders.where(col("status").eq("F")).with("net", col("price").times(lit(1).minus(col("discount"))));
        Table totals = sales.groupBy("customer", "day").agg(sum("net").as("total"), count().as("n"));
        Table best = totals.join(people, on("customer", "id"))
                .with("rank", rank().over(by("day").orderBy(desc("total"))))
                .where(col("rank").le(3));

        assertThat(tables.sql("select * from {0} where total > 100", best).toList(Sale.class))
                .containsExactlyInAnyOrder(new Sale("Bo", 300, 1, 1), new Sale("Ada", 150, 2, 2));
        assertThat(lines(tables.sql("select sum(n) from best; -- all", Map.of("best", best))))
                .containsExactly("3");
    }

    @Test
    void valuesAndNamesNeverBecomeSql() {
        String odd = "x' or \"{0}\" -- ; ?";
        Table named = people.rename("name", odd);

        assertThat(named.where(col(odd).eq(odd)).count()).isZero();
        assertThat(lines(named.limit(1).select(expr("{0} || {1} -- ends", col(odd), odd))))
                .containsExactly("Ada" + odd);
        assertThat(((Relation.Select) people.where("name = {0}", "Ada").relation).sql())
                .doesNotContain("Ada");
    }

    @Test
    void tablesThatAQueryDoesNotMentionAreNotLookedAt() {
        Map<String, Table> named = Map.of("People", people, "gone", tables.csv("no/such/file.csv"));

        assertThat(lines(tables.sql("select name as gone_by from people where id = {0}", named, 2)))
                .containsExactly("Bo");
        assertRefused(() -> tables.sql("from \"gone\"", named).rows(), "no/such/file.csv");
    }

    @Test
    void columnsKeepTheirPlaces() {
        Table changed = people.with("ID", "id * {0}", 10)
                .with("more", col("id").plus(1))
                .rename("name", "who");

        assertThat(changed.rows().get(0)).hasToString("{ID=10, who=Ada, more=11}");
        assertThat(changed.drop("id", "more").schema()).containsExactly(new Column("who", "VARCHAR"));
        assertRefused(() -> people.rename("nmae", "x"), "did you mean \"name\"");
        assertRefused(() -> people.rename("name", "Id"), "two columns");
        assertRefused(() -> people.drop("id", "name"), "no column would be left");
        assertRefused(() -> people.groupBy("nmae").count().rows(), "nmae", "\"name\"");
    }

    @Test
    void expressionsKeepTheirGroupingAndTheirNulls() {
        Expr id = col("id");
        Table values = people.limit(1)
                .select(
                        expr("1 + 1").times(3),
                        id.dividedBy(2),
                        id.in(2, null),
                        id.in(),
                        id.in(IntStream.range(0, 99).boxed().toList()),
                        when(not(id.between(0, 1)), "out", "in"),
                        lit(null).orElse(7),
                        lit(new Person(5, "E")).field("name"),
                        call("round", 1.26, 1),
                        id.cast("DECIMAL(3,1)"));

        assertThat(lines(values)).containsExactly("6 0.5 NULL false true in 7 E 1.3 1.0");
        assertThat(lines(orders.agg(countDistinct("day"), count("discount"), median("price"))))
                .containsExactly("2 4 50.0");
        assertRefused(() -> id.eq(null), "isNull()");
    }

    @Test
    void eachKindOfJoinGivesItsRows() {
        Table other = tables.of(List.of(new Person(2, "b"), new Person(3, "c")));
        Function<JoinKind, List<String>> join =
                kind -> lines(people.join(other, using("id"), kind).orderBy("id"));

        assertThat(people.join(other, "id").rows()).hasToString("[{id=2, name=Bo, name_right=b}]");
        assertThat(join.apply(JoinKind.LEFT)).containsExactly("1 Ada NULL", "2 Bo b", "4 Cy NULL");
        assertThat(join.apply(JoinKind.RIGHT)).containsExactly("2 Bo b", "3 NULL c");
        assertThat(join.apply(JoinKind.FULL)).containsExactly("1 Ada NULL", "2 Bo b", "3 NULL c", "4 Cy NULL");
        assertThat(join.apply(JoinKind.SEMI)).containsExactly("2 Bo");
        assertThat(join.apply(JoinKind.ANTI)).containsExactly("1 Ada", "4 Cy");
        assertThat(lines(people.join(other, on(left("id").ge(right("id"))), JoinKind.ASOF_LEFT)))
                .containsExactlyInAnyOrder("1 Ada NULL NULL", "2 Bo 2 b", "4 Cy 3 c");
        assertThat(people.crossJoin(people).count()).isEqualTo(9);
    }

    @Test
    void aBadKeyIsNamed() {
        assertRefused(() -> orders.join(people, on("costumer", "id")), "left table", "did you mean \"customer\"");
        assertRefused(
                () -> orders.join(people, on("customer", "name")), "\"customer\" is INTEGER", "\"name\" is VARCHAR");
    }

    @Test
    void setOperationsMatchColumnsByName() {
        Table other = tables.sql("select 'Bo' as name, 2 as id");

        assertThat(lines(people.unionAll(other))).containsExactly("1 Ada", "2 Bo", "4 Cy", "2 Bo");
        assertThat(people.union(other).count()).isEqualTo(3);
        assertThat(lines(people.intersect(other))).containsExactly("2 Bo");
        assertThat(lines(people.except(other))).containsExactlyInAnyOrder("1 Ada", "4 Cy");
        assertRefused(() -> people.union(other.with("age", lit(3))), "left table has no column \"age\"");
    }

    @Test
    void rowsAreOrderedForSortsAndWindows() {
        assertThat(lines(orders.orderBy("discount desc", "price").select("price")))
                .containsExactly("200.0", "400.0", "40.0", "50.0", "10.0");
        assertThat(lines(orders.top(2, desc("discount").nullsFirst()).select("price")))
                .containsExactly("10.0", "200.0");
        assertThat(lines(people.select(
                        sum("id").over(by().orderBy("id").rows(1, 0)),
                        lag("name", 1).over(by().orderBy("id")))))
                .containsExactlyInAnyOrder("1 NULL", "3 Ada", "6 Bo");
    }

    @Test
    void aPivotHasAColumnForEachValue() {
        assertThat(orders.groupBy("day")
                        .pivot("discount", count())
                        .orderBy("day")
                        .rows())
                .hasToString("[{day=mon, 0.0=1, 0.25=1, 0.5=1, NULL=0}, {day=tue, 0.0=1, 0.25=0, 0.5=0, NULL=1}]");
        assertRefused(
                () -> tables.sql("select 1 k, range from range(1001)")
                        .groupBy("k")
                        .pivot("range", count()),
                "more than 1000");
        assertRefused(
                () -> orders.groupBy("day").pivot("status", List.of("F"), expr("sum(price) / count(*)")),
                "single function call");
    }

    @Test
    void aSampleFollowsItsSeedAndDiffersBetweenPartitions() {
        Table all = tables.withPartitionBytes(24_000)
                .of(IntStream.range(1000, 5000).mapToObj(i -> new Person(i, "")).toList())
                .select("id");
        List<Integer> drawn = all.sample(0.1, 7).toList(int.class);

        assertThat(drawn)
                .hasSizeBetween(320, 480)
                .isEqualTo(all.sample(0.1, 7).toList(int.class))
                .isNotEqualTo(all.sample(0.1, 8).toList(int.class));
        assertThat(drawn.stream().map(id -> id % 1000).distinct()).hasSizeGreaterThan(250);
        assertThat(all.sample(1, 7).count()).isEqualTo(4000);
    }

    @Test
    void eachColumnIsDescribed() {
        assertThat(lines(tables.sql("from (values (1, 'b', 'inf'::double), (2, null, 1), (3, 'a', 2)) t(n, s, d)")
                        .describe()))
                .containsExactly(
                        "n INTEGER 3 0 1 3 2.0 1.0",
                        "s VARCHAR 2 1 a b NULL NULL",
                        "d DOUBLE 3 0 1.0 inf Infinity NaN");
    }

    @Test
    void hundredsOfStepsKeepRowsAndOrder() {
        Table table = people.orderBy("id desc");
        for (int i = 0; i < 400; i++) {
            table = table.with("id", "id + 1");
        }

        assertThat(lines(table)).containsExactly("404 Cy", "402 Bo", "401 Ada");
    }

    @Test
    void aDecimalOfTheProgramRoundsNoOther() {
        assertThat(lines(tables.sql("select greatest(1.234, {0})", new BigDecimal("1.2"))))
                .containsExactly("1.234");
    }
}
