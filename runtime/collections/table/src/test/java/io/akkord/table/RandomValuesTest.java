package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.statement.SqlSession;
import io.akkord.table.internal.statement.StatementResult;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomValuesTest extends WithTables {
    record Note(long id, String text) {}

    private final Tables divided = tables.withPartitionBytes(4000);
    private final Table notes = divided.of(LongStream.range(0, 200)
            .mapToObj(id -> new Note(id, id + " ".repeat(50)))
            .toList());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "from {0} using sample 20% (bernoulli)",
                "from {0} using sample 40 rows",
                "from {0} tablesample reservoir(20%)",
                "from (from {0} join {0} b using (id, text)) using sample 40 (reservoir, 7)"
            })
    void aNarrowAndAWideSelectionOfASampleHaveTheSameRows(String sql) {
        Table sample = divided.sql(sql, notes);

        List<Long> ids = sample.select("id").toList(Long.class);

        assertThat(ids).hasSizeBetween(10, 80).doesNotHaveDuplicates().anyMatch(id -> id > 100);
        assertThat(sample.select("text").toList(String.class))
                .map(text -> Long.valueOf(text.strip()))
                .isEqualTo(ids);
    }

    @Test
    void aSampleOfMovedRowsIsTheSameInEachQueryAndConversion() {
        Table more = divided.sql("select range as id, repeat('x', 300) as filler from range(200)");
        for (Table moved : List.of(notes.join(more, "id"), notes.orderBy(Exprs.desc("id")), notes.distinct())) {
            Table sample = moved.sample(0.3, 7);
            List<Long> ids = sample.select("id").toList(Long.class);

            assertThat(ids).hasSizeBetween(30, 90);
            assertThat(sample.select("id", "text").toList(Note.class))
                    .map(Note::id)
                    .isEqualTo(ids);
            assertThat(sample.select("id", "text").toBag(Note.class).toList())
                    .map(Note::id)
                    .isEqualTo(ids);
        }
    }

    @Test
    void aPivotIsRefusedIfChanceDecidesItsColumns() {
        assertRefused(
                () -> divided.sql("pivot (from {0} using sample 20 rows) on id using count(*)", notes),
                "depend on chance");
        assertThat(divided.sql("pivot (select id % 2 as odd, random() as r from {0}) on odd using count(r)", notes)
                        .rows()
                        .getFirst()
                        .values())
                .containsExactly(100L, 100L);
    }

    @Test
    void anotherTableTakesAnotherSample() {
        String sql = "select id from {0} using sample 40 rows";

        assertThat(divided.sql(sql, notes).rows())
                .isNotEqualTo(divided.sql(sql, notes).rows());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select uuid() as r from {0}",
                "select gen_random_uuid() as r from {0}",
                "select uuidv7() as r from {0}",
                "select noise() as r from {0}",
                "from few()",
                "select [random() for i in range(2)] as r from {0}",
                "select columns('id') + random() as r from {0}",
                "from (values (random()), (random())) t(r)",
                "select a.id as r from {0} a left join {0} b on a.id = b.id and random() < a.id / (b.id + 1) where b.id is null",
                "select (random() * 9)::int as r from {0} group by (random() * 9)::int"
            })
    void valuesThatCannotBeRepeatedAreReadByOneActionOnly(String sql) {
        Tables macros =
                tables.withMacro("noise() as random()").withMacro("few() as table from range(9) t(r) using sample 3");
        Table drawn = sql.contains("{0}") ? macros.sql(sql, people) : macros.sql(sql);

        drawn.select("r").rows();

        assertRefused(drawn.select("r")::rows, "other values", "cache()");
    }

    @Test
    void suchValuesMayBeCountedAndCachedAndAreNotSpentByAFailure(@TempDir Path folder) {
        Table keyed = people.with("key", "uuid()");

        assertThat(keyed.count()).isEqualTo(3);
        assertRefused(() -> keyed.toBag(Row.class), "UUIDs", "cache()");
        assertRefused(() -> keyed.toList(Order.class), "customer");
        assertRefused(keyed.unionAll(keyed.dropDuplicates("id"))::rows, "several times");
        try (CachedTable cached = keyed.cache()) {
            assertThat(cached.rows()).isEqualTo(cached.rows());
        }
        assertThat(keyed.select("id").rows()).hasSize(3);
        assertRefused(() -> keyed.write().file(folder + "/keyed.csv"), "UUIDs");
    }

    @Test
    void oneQueryThatReadsATableTwiceSeesTheSameKeys() {
        Table keyed = notes.with("key", "uuid()");

        assertThat(keyed.select("id", "key")
                        .join(keyed.select("key", "text"), "key")
                        .count())
                .isEqualTo(200);
    }

    @Test
    void eachStatementDrawsAnewFromAView() {
        try (SqlSession statements = new SqlSession(tables)) {
            statements.execute("create view keys as select uuid(), random()", List.of());
            List<List<Row>> results = LongStream.range(0, 2)
                    .mapToObj(_ -> ((StatementResult.OfRows) statements.execute("from keys", List.of()))
                            .table()
                            .rows())
                    .toList();

            assertThat(results).doesNotHaveDuplicates();
        }
    }
}
