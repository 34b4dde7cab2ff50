package io.akkord.cluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.table.schema.TableException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InterpreterTest extends WithInterpreter {

    @BeforeEach
    void writeSales() throws IOException {
        Files.writeString(folder.resolve("sales.csv"), "city,price\nBerlin,3\nParis,20\nBerlin,100\n");
    }

    private void assertRefused(String script, String... words) {
        assertThatThrownBy(() -> run(script)).isInstanceOf(TableException.class).hasMessageContainingAll(words);
    }

    @Test
    void valuesAreComparedAsWhatTheyStandBesideAndNeverBecomeSql() {
        assertThat(run(
                        "select {2} as v; select price from './sales.csv' where price > {1} and city = {0}",
                        "Berlin", "5", "'; --"))
                .containsExactly("v", "'; --", "price", "100");
        assertThat(run("select price, {0}::text as v from './sales.csv' where price >= {0} limit {1}", "3.10", "1"))
                .containsExactly("price,v", "20,3.10");
    }

    @Test
    void aViewKeepsWhatItWasMadeOfUntilItIsReplacedOrDropped() {
        assertThat(run("""
                        create view "big ""ones""\" as from './sales.csv' where price > 5;
                        CREATE TEMP VIEW n AS(select count(*) n from "Big ""Ones""\");
                        create or replace view N as select n + 1 as n from n;
                        drop view "big ""ones""\"; drop view if exists other;
                        from n; show tables""")).containsExactly("n", "3", "name", "n");
        assertRefused("create view v as select 1; create view V as select 2", "or replace");
        assertRefused("create view v as select nothing", "nothing");
        assertRefused("drop view v", "no view v");
    }

    @Test
    void aViewWhoseFileIsGoneHindersNoOtherQuery() throws IOException {
        Interpreter interpreter = interpreter();
        interpreter.run("create view sales as from '" + folder.resolve("sales.csv") + "'");
        Files.delete(folder.resolve("sales.csv"));

        interpreter.run("select 1 as sales_so_far");

        assertThat(data()).containsExactly("sales_so_far", "1");
        assertThatThrownBy(() -> interpreter.run("from sales")).hasMessageContaining("sales.csv");
    }

    @Test
    void filesViewsAndQueriesAreDescribedAndEachGuessIsToldOnce() {
        List<String> columns = List.of("name,type", "city,VARCHAR", "price,BIGINT");

        assertThat(run("create view s as from './sales.csv'; describe s")).isEqualTo(columns);
        assertThat(messages().lines()).doesNotHaveDuplicates().anyMatch(line -> line.contains("delim"));
        assertThat(run("describe './sales.csv'")).isEqualTo(columns);
        assertThat(run("describe select * from read_csv('./sales.csv')")).isEqualTo(columns);
        assertThat(run("summarize read_csv('./sales.csv')"))
                .last()
                .asString()
                .startsWith("price,BIGINT,3,0,3,100,41.0,");
        assertThat(run("explain select error(city) from './sales.csv'")).anyMatch(line -> line.startsWith("stage 1"));
    }

    @Test
    void aFileIsWrittenWholeOrNotAtAllAndReplacesNoneUnasked() {
        assertThat(run("copy (select 'to ''x''' as t) to './it''s.parquet'; from './it''s.parquet'"))
                .containsExactly("t", "to 'x'");
        assertRefused("copy (select 1) to './sales.csv'", "--overwrite");
        assertRefused("copy (select city::int from './sales.csv') to './half.csv'", "Berlin");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("sales.csv", "it's.parquet");
    }

    @Test
    void otherStatementsAreRefusedWithThoseThatThereAre() {
        assertRefused("create table t (x int)", "create view NAME");
        assertRefused("set threads = 2", "create view NAME");
        assertRefused("checkpoint", "exactly one query");
    }

    @Test
    void controlCharactersOfDataAreEscapedInErrorsAndPlans() throws IOException {
        Files.writeString(folder.resolve("odd.csv"), "a\u001b[2J,b\nx\u009by,1\n");

        assertThat(String.join("", run("explain from './odd.csv'")))
                .contains("a\\u001b[2J")
                .doesNotContain("\u001b");
        assertThatThrownBy(() -> run("select #1::int from './odd.csv'"))
                .hasMessageContaining("x\\u009by")
                .hasNoCause();
    }

    @Test
    void bytesForATerminalAreEscapedHoweverTheyAreCut() throws IOException {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        byte[] bytes = "\u00e4\t\u001b\r\n\u202e\u00f6".getBytes(StandardCharsets.UTF_8);
        for (int cut = 0; cut < bytes.length; cut++) {
            shown.reset();
            try (OutputStream out = new PrintableStream(shown)) {
                out.write(bytes, 0, cut);
                out.write(bytes, cut, bytes.length - cut);
            }
            assertThat(shown.toString(StandardCharsets.UTF_8)).isEqualTo("\u00e4\t\\u001b\\r\n\\u202e\u00f6");
        }
    }

    @Test
    void skippedRowsAreReportedAndCanBeQueried() throws IOException {
        Files.writeString(folder.resolve("bad.csv"), "a,b\n1,2\n3,4,5\n");
        assertThat(run("from read_csv('./bad.csv', store_rejects = true); select line, csv_line from reject_errors"))
                .containsExactly("a,b", "1,2", "line,csv_line", "3,\"3,4,5\"");
        assertThat(messages()).containsOnlyOnce("\nskipped 1 bad row").containsOnlyOnce("separated by");
    }

    @Test
    void copyEscapesFormulasOnRequest() {
        run(
                "copy (select '=1' s, 2 n) to './a.csv' (escape_formulas); copy (select '=1' s) to './b.csv' (escape_formulas false)");
        assertThat(folder.resolve("a.csv")).hasContent("\"s\",n\n\"'=1\",2");
        assertThat(folder.resolve("b.csv")).hasContent("s\n=1");
    }
}
