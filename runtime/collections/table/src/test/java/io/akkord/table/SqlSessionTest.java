package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.AkkordException;
import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.internal.statement.SqlSession;
import io.akkord.table.internal.statement.StatementResult;
import io.akkord.table.schema.OutputFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares scripts with plain DuckDB. In them, {@code ./} is a folder with two Parquet files. */
class SqlSessionTest extends WithTables {
    private static final String VIEW = "create view t as from './*.parquet';";

    @TempDir
    private static Path folder;

    private final SqlSession statements = new SqlSession(tables.withPartitionBytes(1000));

    @BeforeAll
    static void writeFiles() throws SQLException {
        for (int file = 0; file < 2; file++) {
            plain("copy (select i::int id, i % 2 odd, ['a', 'it''s', null][1 + i % 3] word,"
                    + " timestamptz '2026-03-28 00:00:00+00' + to_hours(i) moment, timestamp '2026-03-28' + to_hours(i) wall"
                    + " from range(" + 24 * file + ", " + 24 * (file + 1) + ") r(i)) to './" + file + ".parquet'");
        }
    }

    private static List<String> split(String script) {
        return SqlScript.statements(script.replace("./", folder + "/"));
    }

    /** Returns the header and the rows of each query. */
    private static List<String> plain(String script) throws SQLException {
        List<String> lines = new ArrayList<>();
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:;threads=1");
                Statement statement = duck.createStatement()) {
            for (String sql : split("set global timezone = 'UTC';" + script)) {
                if (SqlSession.isQuery(sql)) {
                    ResultSet rows = statement.executeQuery(sql);
                    List<String> cells = new ArrayList<>();
                    while (cells.size() < rows.getMetaData().getColumnCount()) {
                        cells.add(rows.getMetaData().getColumnName(cells.size() + 1));
                    }
                    lines.add(String.join(" ", cells));
                    while (rows.next()) {
                        for (int i = 0; i < cells.size(); i++) {
                            cells.set(i, RowFormatter.plain(rows.getObject(i + 1)));
                        }
                        lines.add(String.join(" ", cells));
                    }
                } else {
                    statement.execute(sql);
                }
            }
        }
        return lines;
    }

    private List<String> run(String script) {
        List<String> lines = new ArrayList<>();
        for (String sql : split(script)) {
            if (statements.execute(sql, List.of()) instanceof StatementResult.OfRows rows) {
                lines.add(String.join(" ", rows.table().columns()));
                lines.addAll(lines(rows.table()));
            }
        }
        return lines;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pivot './*.parquet' on odd using sum(id) group by word order by all",
                "pivot_wider (select id, odd, word from t) /* on */ on odd, word in ('a'), id > 9 using sum(id) as s, count(*) as n order by all",
                "pivot (select id, word, odd from t) on id using max(odd) order by all",
                "pivot (select word, odd from t where word is null) on word order by all",
                "pivot (pivot t on odd using sum(id) group by word) on word using sum(\"1\") order by all",
                "with a as (select odd, word from t), b as (with c as (select word from t) pivot c on word) from b union all by name (pivot a on odd) order by all",
                "pivot t join (values (0, 'even'), (1, 'uneven')) v(k, label) on odd = k cross join range(2) on label group by word order by all",
                "pivot t on odd in (select odd from t order by 1 desc), case when id in (1, 2) then 'x' end group by word order by all",
                "from (select odd, word from t) pivot (count(*) for odd in (1)) p join (select 1 as one) on true order by all",
                "create macro add(a, b := 5) as a + b; create function total(x) as sum(add(x)); select total(id), max(add(id, b := 1)) from t",
                "create macro m(a) as a, (a, b) as a * b; create macro n() as (select count(*) from './1.parquet'); select m(id, m(n())) from './0.parquet'",
                "create macro above(n) as table select id, (odd) as o from t where id > n, () as table from './1.parquet' select id;"
                        + " create macro size(x) as table select count(*) from query_table(x); from above(44) join above() using (id), size(t) order by 1",
                "create macro m(v) as v + 1; create view v as select m(1) x; from v; create or replace macro m(v) as v + 2; select x, m(x) from v",
                "create table s(a) as select id from t; create view v as select sum(a) from s; from v;"
                        + " create or replace table s as select 2 * a a from s; create table if not exists s as select 1; from v",
                "set TimeZone = 'europe/berlin'; select moment::date d, count(*), max(moment)::varchar m from t group by all order by all;"
                        + " set time zone 'Etc/GMT-2'; select hour(min(moment)) from t",
                "set timezone to 'Asia/Tokyo'; select count(*) from t where moment::date = '2026-03-30';"
                        + " select count(*) from t where wall < timestamptz '2026-03-27 20:00:00+00';"
                        + " select min(id) from read_parquet('./' || hour(timestamptz '2026-01-01 16:00:00+00') || '.parquet')"
            })
    void aScriptGivesWhatPlainDuckDbGives(String script) throws SQLException {
        assertThat(run(VIEW + script)).isEqualTo(plain(VIEW + script));
    }

    @Test
    void aPivotIsSpreadAndTakesArguments() {
        Table pivot =
                tables.sql("pivot (from {0} where price > {1}) on status using sum(price) group by day", orders, 10);

        assertThat(pivot.columns()).containsExactly("day", "F");
        assertThat(pivot.explain()).doesNotContain("is one task");
        assertThat(tables.sql("pivot {0} cross join range(30) on range using sum(price) group by day", orders)
                        .explain())
                .doesNotContain("is one task");
    }

    @Test
    void instantsStayExactAndAreShownInTheZone() throws IOException {
        Tables berlin = tables.withTimeZone(ZoneId.of("Europe/Berlin"));
        Instant old = Instant.parse("1880-01-01T00:00:00Z");
        Table summer = berlin.sql("select timestamptz '2026-07-01 12:00:00' t");
        ByteArrayOutputStream csv = new ByteArrayOutputStream();
        summer.write().to(OutputFormat.CSV, csv);

        assertThat(berlin.sql("select {0}, [{0}]", old).rows().get(0).values()).containsExactly(old, List.of(old));
        assertThat(berlin.sql("select {0}", old.plusNanos(1)).stream(Instant.class))
                .containsExactly(old.plusNanos(1));
        assertThat(summer.toText(1)).contains("2026-07-01T12:00:00+02:00");
        assertThat(csv.toString(StandardCharsets.UTF_8)).contains("2026-07-01 12:00:00+02");
        assertThat(lines(tables.sql("select hour({0})", old))).containsExactly("0");
    }

    @Test
    void methodsCanCallMacros() {
        Tables defined = tables.withMacro("share(x) as x / (select sum(price) from orders)", Map.of("orders", orders));

        assertThat(lines(defined.sql("select 70 n").with("n", "share(n)"))).containsExactly("0.1");
    }

    @Test
    void aTableIsComputedOnceAndDeletedWithItsSession() {
        List<String> first = run("create temp table r as select random(); from r");
        Table kept = statements.query("from r", List.of());

        assertThat(run("from r")).isEqualTo(first);
        statements.close();
        assertThatThrownBy(kept::rows).isInstanceOf(AkkordException.class);
    }

    @Test
    void aRefusedDefinitionLeavesTheFormerOne() {
        run("create macro m() as 1; create macro n() as m(); create table s as select 2 x");

        assertRefused(() -> run("create or replace macro m() as nothing"), "nothing");
        assertRefused(() -> run("create or replace macro m() as n()"), "call itself");
        assertRefused(() -> run("create or replace table s as select error('no')"), "no");
        assertRefused(() -> run("create or replace view s as select 1"), "drop table");
        assertRefused(() -> run("create macro sum(x) as 1"), "built-in");
        assertRefused(() -> run("create macro f(p) as table from read_csv(p)"), "parameter p");
        assertRefused(() -> run("create macro f() as table pivot s on x"), "list its values");
        assertRefused(() -> run("set timezone = 'Mars'"), "no time zone Mars");
        assertRefused(() -> tables.withPartitionBytes(1 << 20).sql("pivot range(10001) on range"), "10000");
        assertThat(run("select n() + x y from s; drop table s; drop macro n")).containsExactly("y", "3");
        assertRefused(() -> run("from s"), "no table s");
    }

    @Test
    void aMacroCannotHideAFurtherStatementInItsParameters() {
        assertRefused(
                () -> tables.withMacro(
                        "m(a := $€$'$€$) AS 1; SET GLOBAL TimeZone = Japan; CREATE TEMP MACRO n(b := $€$'$€$) AS 2"),
                "one");
        assertRefused(() -> tables.withMacro("m(a := ';') AS 1"), "semicolon");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "information_schema.tables",
                "information_schema.columns",
                "pg_attribute join pg_class on attrelid = oid",
                "duckdb_tables()",
                "sqlite_master"
            })
    void theCatalogOfTheEngineIsRefusedBecauseItListsNoTable(String catalog) {
        assertRefused(() -> tables.sql("from " + catalog).rows(), "show tables");
    }

    @Test
    void aPivotIsRefusedInAnotherZoneThanThatOfItsValues() {
        Table pivot = tables.withTimeZone(ZoneId.of("Asia/Tokyo"))
                .sql("pivot (select to_timestamp(range) a, 1 b from range(2)) on a using count(*)");

        assertRefused(() -> tables.sql("from {0}", pivot).rows(), "Asia/Tokyo", "cache()");
    }
}
