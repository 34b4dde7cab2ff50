package io.akkord.table.internal.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.Compression;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tables of several files. */
class CsvFilesTest extends WithFiles {
    @Test
    void eachFileMayHaveItsOwnTitlesEncodingAndOrderOfColumns() throws Exception {
        write("a.csv", "city,n\nOslo,1\n");
        write("b.csv", "Sales\n\nN,City\n2.5,Köln\n".getBytes(StandardCharsets.UTF_16));
        write("c.csv", "");
        write("d.csv", "city,n\n");

        assertRead(csv(CSV), "city VARCHAR, n DOUBLE", "Oslo|1.0", "Köln|2.5");
    }

    @Test
    void twoFilesThatDisagreeAreNamed() throws Exception {
        write("a.csv", "k,n\nx,1\n");
        write("b.csv", "k,m\ny,2\n");
        assertRefused(csv(CSV), "a.csv", "b.csv", "['n']", "['m']", "union_by_name");
        assertRead(csv(CSV.withUnionByName(true)), "k VARCHAR, n BIGINT, m BIGINT", "x|1|null", "y|null|2");

        write("b.csv", "k;n\ny;2\n");
        assertRefused(csv(CSV), "a.csv has ','", "b.csv does not");
        assertRefused(csv(CSV.withUnionByName(true)), "a.csv has ','", "b.csv does not");
    }

    @Test
    void aFileThatWasNotSampledIsCheckedWhenItIsRead() throws Exception {
        for (int i = 100; i < 200; i++) {
            write(i + ".csv", i == 101 ? "k,m\nx,1\n" : "k,n\nx,1\n");
        }

        assertRefused(csv(CSV), "100.csv", "101.csv", "differ in their columns");
    }

    @Test
    void filesWithDifferentNotationsGiveTextAndThatIsShown() throws Exception {
        write("a.csv", "k;d\nx;13/01/2024\n");
        write("b.csv", "k;d\ny;01/13/2024\n");

        assertGuessed(csv(CSV), "column 'd' is text", "b.csv, row 2");
    }

    @Test
    void foldersAndTheNameOfTheFileBecomeColumns() throws Exception {
        write("day=2024-01-02/city=New%20York/a.tsv", "n\tnote\n1\ta, b\n");
        write("day=2024-01-03/city=__HIVE_DEFAULT_PARTITION__/a.tsv", "n\tnote\n2\t\n");

        assertRead(
                csv(CSV),
                "n BIGINT, note VARCHAR, day DATE, city VARCHAR",
                "1|a, b|2024-01-02|New York",
                "2|null|2024-01-03|null");
        assertThat(Sources.rows(csv(CSV.withHivePartitioning(false).withFilename(true))))
                .first()
                .isEqualTo("1|a, b|" + folder + "/day=2024-01-02/city=New%20York/a.tsv");
    }

    @Test
    void columnsThatAreNotNeededAreNotLookedAt() throws Exception {
        TableSource.Listing listing = Sources.list(csv("a,b\n1,2\n3,x\n", CSV.withSampleSize(1)), Sources.WHOLE);

        assertThat(Sources.rows(listing, Set.of(0))).containsExactly("1|null", "3|null");
        assertThat(Sources.rows(listing, Set.of())).hasSize(2);
    }

    @Test
    void compressedFilesAreReadWholeAndOneThatIsCutOffIsNamed() throws Exception {
        String text = "n\n" + "12345\n".repeat(20_000);
        for (Compression kind : List.of(Compression.GZIP, Compression.ZSTD, Compression.BZIP2, Compression.XZ)) {
            write("a.csv" + kind.ending(), compressed(text, kind));
        }
        assertThat(Sources.rows(Sources.list(csv(CSV), 20))).hasSize(80_000).containsOnly("12345");

        byte[] whole = compressed(text, Compression.GZIP);
        write("b.csv.gz", Arrays.copyOf(whole, whole.length - 20));
        assertThatThrownBy(() -> Sources.rows(csv(CSV))).hasMessageContaining("b.csv.gz");
    }

    @Test
    void aFileThatChangesAfterItWasListedIsAnError() throws Exception {
        TableSource.Listing listing = Sources.list(csv("n\n1\n"), Sources.WHOLE);
        write("a.csv", "n\n1\n2\n");

        assertThatThrownBy(() -> Sources.rows(listing)).hasMessageContainingAll("a.csv", "changed");
    }

    private static byte[] compressed(String text, Compression kind) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = kind.compress(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }
}
