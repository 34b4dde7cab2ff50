package io.akkord.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CompressionTest {
    private static final byte[] TEXT =
            "city,price\nBern,12\nBasel,7\n".repeat(20).getBytes(UTF_8);

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(names = {"GZIP", "ZSTD", "BZIP2", "XZ"})
    void filesThatWereJoinedAreKnownByTheirFirstBytesAndReadWhole(Compression kind) throws IOException {
        assertThat(read("a.csv", twice(compressed(kind)))).isEqualTo(twice(TEXT));
    }

    @ParameterizedTest
    @EnumSource(names = {"GZIP", "ZSTD", "BZIP2", "XZ"})
    void dataThatIsCutAnywhereIsAnError(Compression kind) throws IOException {
        byte[] two = twice(compressed(kind));
        for (int length = 1; length < two.length; length++) {
            InputStream in = kind.decompress(new ByteArrayInputStream(two, 0, length), "cut");
            if (length != two.length / 2) {
                assertThatThrownBy(in::readAllBytes, "%d of %d bytes", length, two.length)
                        .hasMessageStartingWith("cut cannot be read as");
            }
        }
    }

    @Test
    void zstdMayHaveSkippableFramesAndALongWindow() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(HexFormat.of().parseHex("502a4d180400000001020304"));
        try (OutputStream out = new ZstdOutputStream(bytes).setLong(27)) {
            out.write(TEXT);
        }

        assertThat(read("a", twice(bytes.toByteArray()))).isEqualTo(twice(TEXT));
    }

    @Test
    void anEndingThatLiesIsAnError() {
        assertThat(Compression.withoutEnding("a.csv.GZ")).isEqualTo("a.csv");
        assertThatThrownBy(() -> read("a.csv.gz", TEXT)).hasMessageContaining("a.csv.gz cannot be read as gzip");
    }

    @Test
    void aZipArchiveMustHoldOneWholeFile() throws IOException {
        byte[] one = zip("d/", "d/a.csv", "__MACOSX/._a.csv");

        assertThat(read("a.zip", one)).isEqualTo(TEXT);
        assertThatThrownBy(() -> read("a.zip", Arrays.copyOf(one, 120))).hasMessageContaining("cannot be read as zip");
        assertThatThrownBy(() -> read("a.zip", zip("a", "b"))).hasMessageContaining("more than one file, a and b");
        assertThatThrownBy(() -> read("a.zip", zip())).hasMessageContaining("no file");
    }

    private byte[] read(String name, byte[] bytes) throws IOException {
        Storage storage = Storage.unguarded();
        StoredFile file =
                storage.stat(Files.write(directory.resolve(name), bytes).toString());
        try (InputStream in = Compression.open(storage, file)) {
            return in.readAllBytes();
        }
    }

    private static byte[] compressed(Compression kind) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = kind.compress(bytes)) {
            out.write(TEXT);
        }
        return bytes.toByteArray();
    }

    private static byte[] zip(String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (String name : names) {
                out.putNextEntry(new ZipEntry(name));
                out.write(name.endsWith("/") ? new byte[0] : TEXT);
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] twice(byte[] bytes) {
        byte[] two = Arrays.copyOf(bytes, 2 * bytes.length);
        System.arraycopy(bytes, 0, two, bytes.length, bytes.length);
        return two;
    }
}
