package io.akkord.table.internal.delta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.testkit.MockS3;
import io.akkord.storage.internal.testkit.PythonScript;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.format.TableVersion;
import io.akkord.table.schema.TableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeltaTablesTest extends WithDeltaTable {

    @Test
    void everyVersionHasTheRowsThatItsWriterReads() throws Exception {
        List<String> versions = new PythonScript("AKKORD_PYTHON", Assumptions::abort).run("write_delta.py", folder);
        String orders = folder + "/orders";

        assertThat(versions).hasSize(8);
        for (String line : versions) {
            long version = Long.parseLong(line.split(" ")[0]);
            Instant time = Instant.ofEpochMilli(Long.parseLong(line.split(" ")[1]));
            assertThat(texts(tables.delta(orders, TableVersion.number(version))))
                    .containsExactlyInAnyOrderElementsOf(texts(tables.parquet(folder + "/" + version + ".parquet")));
            assertThat(tables.delta(orders, TableVersion.asOf(time)).explain()).contains("at version " + version);
        }
        for (String condition : List.of(
                "city = 'a/b=50%+é'",
                "city IS NULL",
                "length(city) = 2 AND \"order day\" > '2026-01-01'",
                "note IS NULL",
                "huge > 10000000000000000000",
                "amount = 12345678901234602.89",
                "time > '2026-01-01 00:00:35.0005'",
                "local <= '2026-01-01'")) {
            assertThat(texts(tables.sql("FROM delta_scan('" + orders + "', version = 4) WHERE " + condition)))
                    .as(condition)
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(
                            texts(tables.parquet(folder + "/4.parquet").where(condition)));
        }
        assertThat(texts(tables.sql("FROM '" + orders + "/'")))
                .containsExactly("{'id': x, 'city': Ulm, 'order day': 2026-02-01}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "id"})
    void aRenamedColumnKeepsItsValuesAndANewOneWithItsNameHasNone(String mode) throws Exception {
        String mapping = "'delta.columnMapping.mode':'" + mode + "'";
        commit(
                PROTOCOL.formatted("columnMapping"),
                metadata(mapping, field("a", "long", 1)),
                add("0.parquet", "SELECT 5 AS p0, 7 AS p1", ""));
        commit(metadata(mapping, field("a", "long", 2), field("b", "long", 1)));

        assertThat(texts(tables.delta(folder.toString(), TableVersion.number(0))))
                .containsExactly("{'a': 7}");
        assertThat(texts(tables.delta(folder.toString()))).containsExactly("{'a': NULL, 'b': 7}");
    }

    @Test
    void aDeletionVectorAppliesToEveryPartOfARemoteFile() throws Exception {
        byte[] vector = vector(
                LongStream.range(0, 10_000).filter(n -> n < 3000 || n % 2 == 1).toArray());
        commit(
                PROTOCOL.formatted("deletionVectors"),
                metadata("", field("n", "long", 0)),
                add(
                        "0.parquet",
                        "FROM range(10000) t(n)",
                        ",'deletionVector':{'storageType':'p','pathOrInlineDv':'s3://shop/t/v.bin','offset':1,'sizeInBytes':%d,'cardinality':6500}"
                                .formatted(vector.length - 9)));
        try (MockS3 bucket = new MockS3()) {
            bucket.allowOnly("t/");
            bucket.put("t/v.bin", vector);
            for (StoredFile file : Storage.unguarded().files(folder.toString(), 2)) {
                bucket.put("t/" + folder.relativize(Path.of(file.url())), Files.readAllBytes(Path.of(file.url())));
            }
            Table table = tables.sql("FROM 's3://shop/t'");

            assertThat(table.count()).isEqualTo(3500);
            assertThat(texts(table.limit(2))).containsExactly("{'n': 3000}", "{'n': 3002}");
            assertThat(texts(table.where("n IN (5, 9001, 9002)"))).containsExactly("{'n': 9002}");
            vector[40] ^= 1;
            bucket.put("t/v.bin", vector);
            assertThatThrownBy(table::count).isInstanceOf(TableException.class).hasMessageContaining("checksum");
        }
    }

    @Test
    void aFileIsOpenedOnlyIfItsStatisticsAllowAMatch() throws Exception {
        commit(
                PROTOCOL.formatted("timestampNtz"),
                metadata("", field("n", "long", 0)),
                add("0.parquet", "SELECT 1 AS n", ""),
                add(
                        "1.parquet",
                        "SELECT 9 AS n",
                        ",'stats':'{`numRecords`:1,`minValues`:{`n`:9},`maxValues`:{`n`:9}}'"));
        Files.delete(folder.resolve("1.parquet"));

        assertThat(tables.delta(folder.toString()).where("n < 9").count()).isEqualTo(1);
        assertThatThrownBy(tables.delta(folder.toString()).where("n <= 9")::count)
                .hasMessageContainingAll("1.parquet", "vacuum");
    }

    @Test
    void whatIsNotSupportedOrNotThereIsRefusedByName() throws Exception {
        Table table = tables.delta(folder.toString());
        assertThatThrownBy(table::count).hasMessageContaining("not a Delta table");

        commit(
                PROTOCOL.formatted("variantType"),
                metadata("", field("n", "long", 0), field("v", "variant", 1)),
                add("0.parquet", "SELECT 1 AS n", ""));
        assertThat(texts(table.select("n"))).containsExactly("{'n': 1}");
        assertThatThrownBy(table::rows).hasMessageContainingAll("'v'", "variant");
        assertThatThrownBy(tables.delta(folder.toString(), TableVersion.number(3))::count)
                .hasMessageContainingAll("no version 3", "0 to 0");
        assertThatThrownBy(() ->
                        tables.sql("FROM '" + folder + "' AT (VERSION => 3)").count())
                .isInstanceOf(TableException.class);

        for (String feature : List.of("timeMachine", "catalogManaged")) {
            commit(PROTOCOL.formatted(feature));
            assertThatThrownBy(table::count).isInstanceOf(TableException.class).hasMessageContaining(feature);
        }
    }

    @Test
    void aValueThatTheTablesTypeCannotHoldIsNamedWithoutAdviceForPlainFiles() throws Exception {
        commit(
                PROTOCOL.formatted("timestampNtz"),
                metadata("", field("t", "timestamp_ntz", 0)),
                add("0.parquet", "SELECT make_timestamp_ns(1001) AS t", ""));

        assertThatThrownBy(tables.delta(folder.toString())::rows)
                .hasMessageContainingAll("0.parquet", "'t'", "rounded", "rewrite the file")
                .hasMessageNotContaining("types =");
    }

    @Test
    void aTimeForWhichSparkWouldChooseAnotherVersionIsReported() throws Exception {
        commit(
                "{'commitInfo':{'timestamp':10000}}",
                PROTOCOL.formatted("deletionVectors"),
                metadata("", field("a", "long", 1)));
        commit("{'commitInfo':{'timestamp':20000}}");
        LongFunction<List<String>> guessesAt =
                second -> tables.delta(folder.toString(), TableVersion.asOf(Instant.ofEpochSecond(second)))
                        .guesses();

        assertThat(guessesAt.apply(21)).as("a copy").isEmpty();
        Files.setLastModifiedTime(folder.resolve("_delta_log/%020d.json".formatted(0)), FileTime.fromMillis(10_000));
        Files.setLastModifiedTime(folder.resolve("_delta_log/%020d.json".formatted(1)), FileTime.fromMillis(25_000));
        assertThat(guessesAt.apply(21)).singleElement().asString().contains("selects version 1", "Spark");
        assertThat(guessesAt.apply(15)).isEmpty();
        assertThat(guessesAt.apply(25)).isEmpty();
    }

    @Test
    void cachedRowsDoNotOverwriteTheCommitOfAnotherProgram() {
        String url = folder + "/numbers";
        tables.sql("select 1 as n").write().delta(url);
        tables.delta(url).cache().write().overwrite().delta(url);
        Table cached = tables.delta(url).cache();
        try (Session other = new InlineSession()) {
            Tables.in(other).sql("select 2 as n").write().append().delta(url);
        }

        assertThatThrownBy(() -> cached.write().overwrite().delta(url))
                .hasMessageContaining("changed by another writer");
        assertThat(rows(url)).containsExactly("[1]", "[2]");
    }
}
