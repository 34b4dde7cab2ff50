package io.akkord.table;

import static io.akkord.table.Exprs.expr;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.storage.internal.testkit.MockS3;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableWriterTest extends WithTables {
    @TempDir
    Path directory;

    private String at(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    void aFolderIsReplacedWhollyOrNotAtAll() {
        orders.write().parquet(at("out"));
        Table written = tables.parquet(at("out"));

        assertRefused(() -> people.write().parquet(at("out")), "out: exists");
        assertRefused(
                () -> orders.select(expr("if(customer = 3, error('too late'), 1)"))
                        .write()
                        .overwrite()
                        .parquet(at("out")),
                "too late");
        assertThat(written.rows()).isEqualTo(orders.rows());
        written.where("customer = 3").write().overwrite().parquet(at("out"));
        assertThat(written.count()).isEqualTo(1);
    }

    @Test
    void cachedRowsDoNotOverwriteWhatAnotherProgramHasWrittenSince() throws IOException {
        people.write().csv(at("out"));
        Table cached = tables.csv(at("out")).cache().where("id > 1").cache();
        Files.writeString(directory.resolve("out/more.csv"), "id,name\n9,Di\n");

        assertRefused(() -> cached.write().overwrite().csv(at("out")), "out was changed by another writer", "cached");
        assertThat(tables.csv(at("out")).count()).isEqualTo(4);
        cached.write().overwrite().csv(at("elsewhere"));
        tables.csv(at("out")).cache().write().overwrite().csv(at("out"));
    }

    @Test
    void cachedRowsOfABucketAreComparedWithTheFilesThatTheirQueryReads() throws IOException {
        try (MockS3 bucket = new MockS3();
                Session other = new InlineSession()) {
            String url = MockS3.BUCKET + "/orders";
            orders.write().partitionBy("day").parquet(url);
            tables.parquet(url).where("day = 'tue'").cache().write().overwrite().parquet(url);
            Table cached = tables.parquet(url).cache();
            Tables.in(other).parquet(url).limit(1).write().overwrite().parquet(url);

            assertRefused(() -> cached.write().overwrite().parquet(url), "changed by another writer");
        }
    }

    @Test
    void aProgramRestoresWhatItHasCachedOnlyOnRequest() {
        people.write().parquet(at("out"));
        Table backup = tables.parquet(at("out")).cache();
        orders.write().overwrite().parquet(at("out"));

        assertRefused(() -> backup.write().overwrite().parquet(at("out")), "by this program", "discardChanges()");
        assertThat(tables.parquet(at("out")).rows()).isEqualTo(orders.rows());
        backup.write().discardChanges().overwrite().parquet(at("out"));

        assertThat(tables.parquet(at("out")).rows()).isEqualTo(people.rows());
    }

    @Test
    void cachedRowsReplaceDataThatTheirQueryCannotReadOnlyOnceItIsDeleted() throws IOException {
        Path file = Files.writeString(directory.resolve("a.csv"), "id\n1\n");
        Table cached = tables.csv(file.toString()).select("id").named("ids").cache();
        Files.writeString(file, "key\n2\n");

        assertRefused(() -> cached.write().overwrite().file(file.toString()), "changed by another writer");
        Files.delete(file);
        assertThat(cached.write().overwrite().file(file.toString())).isOne();
    }

    @Test
    void aSingleFileThatAnotherWriterChangesMeanwhileIsKept() throws IOException {
        Path file = Files.writeString(directory.resolve("a.csv"), "id\n1\n");
        Files.writeString(directory.resolve("input.csv"), "id;day\n2;01/31/2026\n");
        Table overtaken = tables.onGuess(guess -> append(file)).csv(at("input.csv"));

        assertRefused(() -> overtaken.write().overwrite().file(file.toString()), "a.csv was changed by another writer");
        assertThat(Files.readString(file)).startsWith("id\n1\n3\n");
    }

    private static void append(Path file) {
        try {
            Files.writeString(file, "3\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void largeSumsStayExact() {
        tables.sql("select sum(9007199254740993) s, [{'n': s}] nested").write().parquet(at("out"));

        assertThat(lines(tables.parquet(at("out")))).containsExactly("9007199254740993 [{n=9007199254740993}]");
    }

    @Test
    void anEmptyTableKeepsItsColumns() {
        orders.where("price < 0").write().partitionBy("day").parquet(at("out"));

        assertThat(tables.parquet(at("out")).schema()).isEqualTo(orders.schema());
        assertThat(Path.of(people.limit(0).write().csv(at("csv")).get(0).url())).hasContent("id,name");
    }

    @Test
    void anyValueCanNameAFolder() {
        List<Person> odd = Stream.of("a/b", "..", "", null, "NULL", "50% = \u00e4+*", "A", "a")
                .map(name -> new Person(1, name))
                .toList();
        tables.of(odd).write().partitionBy("name").parquet(at("out"));

        assertThat(tables.parquet(at("out")).toList(Person.class)).containsExactlyInAnyOrderElementsOf(odd);
        assertThat(Path.of(
                        people.write().partitionBy("ID").json(at("json")).get(0).url()))
                .hasParent(directory.resolve("json/id=1"))
                .hasContent("{\"name\":\"Ada\"}");
    }

    @Test
    void oneFileHasAllPartitionsUnderOneHeader() throws IOException {
        Table late = orders.where("customer > 1").select("day", "discount");

        assertThat(late.write().file(at("a.tsv.gz"))).isEqualTo(3);
        try (InputStream in = new GZIPInputStream(Files.newInputStream(directory.resolve("a.tsv.gz")))) {
            assertThat(in).hasContent("day\tdiscount\nmon\t0.25\ntue\t\ntue\t0.0\n");
        }
        late.write().file(at("a.parquet"));
        assertThat(tables.parquet(at("a.parquet")).rows()).isEqualTo(late.rows());
        assertRefused(() -> late.write().file(at("a.parquet")), "overwrite()");
        assertRefused(() -> late.write().file(at("a.xlsx")), "does not indicate a format");
    }

    @Test
    void textsComeBackFromCsvAndJson() {
        Table odd = tables.of(Stream.of("a,\"b\"\nc", "", null, " x ", "NULL")
                .map(name -> new Person(1, name))
                .toList());
        odd.write().csv(at("csv"));
        odd.write().json(at("json"));

        assertThat(tables.json(at("json")).toList(Person.class)).isEqualTo(odd.toList(Person.class));
        assertThat(tables.csv(at("csv")).toList(Person.class)).isEqualTo(odd.toList(Person.class));
    }

    @Test
    void aDeltaTableIsNeitherReadNorWrittenAsPlainFiles() throws IOException {
        String file = orders.write().parquet(at("delta")).get(0).url();
        Files.createDirectory(directory.resolve("delta/_delta_log"));

        assertRefused(() -> tables.parquet(at("delta")).count(), "Delta Lake");
        assertRefused(() -> tables.sql("from '" + at("delta") + "'").count(), "Delta Lake");
        assertRefused(
                () -> tables.sql("from read_parquet('" + at("**/*.parquet") + "')")
                        .count(),
                "Delta Lake");
        assertRefused(() -> people.write().overwrite().parquet(at("delta")), "Delta Lake");
        assertRefused(() -> people.write().overwrite().file(file), "Delta Lake");
        assertThat(tables.parquet(file).rows()).isSubsetOf(orders.rows()).isNotEmpty();
    }
}
