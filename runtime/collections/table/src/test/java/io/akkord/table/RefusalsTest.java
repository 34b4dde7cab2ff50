package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.table.internal.engine.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What SQL cannot do, and what its user is told instead. */
class RefusalsTest extends WithTables {
    @TempDir
    Path folder;

    private void assertRefused(String sql, String... words) {
        assertRefused(() -> tables.sql(sql).rows(), words);
    }

    @Test
    void nothingButAQueryRuns() {
        String file = Sql.text(folder.resolve("made"));
        for (String statement : List.of(
                "copy (select 1) to " + file,
                "attach " + file,
                "export database " + file,
                "create table t as select 1",
                "with one as (select 1) insert into t from one",
                "set threads = 2",
                "load json")) {
            assertRefused(statement, "exactly one query");
        }
        assertRefused("select 1; copy (select 1) to " + file, "2 statements");
        assertRefused(() -> people.where("true); copy (select 1) to " + file + "; select (1"), "3 statements");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void noExtensionIsFetchedOrAdvised() {
        assertThat(lines(tables.sql(
                        "select distinct value from duckdb_settings() where name like 'auto%known_extensions'")))
                .containsExactly("false");
        assertThatThrownBy(() -> tables.sql("select st_point(1, 2)").rows())
                .hasMessageContaining("spatial extension; workers load no extension")
                .hasMessageNotContaining("INSTALL");
    }

    @Test
    void theEnginesOwnReadersLeadToOurs() throws IOException {
        Path file = Files.writeString(folder.resolve("a.txt"), "text");

        assertRefused("from read_text(" + Sql.text(file) + ")", "a.txt", "name files after FROM");
        assertRefused(() -> tables.sql("from {0}", file.toString()).rows(), "a value cannot be used as a table");
    }

    @Test
    void errorsSpeakOfWhatTheUserWroteAndCanDo() {
        assertRefused("select ?", "write {0}");
        assertRefused("from sales", "no table sales", "single quotes");
        assertThatThrownBy(() -> people.select(Exprs.col("name").cast("int")).rows())
                .hasMessageEndingWith("from source column name");
        assertThatThrownBy(() -> people.where("id % 0 = 1").rows())
                .hasMessageContaining("TRY(")
                .hasMessageNotContaining("SET");
    }
}
