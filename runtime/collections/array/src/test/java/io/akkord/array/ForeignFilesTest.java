package io.akkord.array;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.array.internal.store.Npy;
import io.akkord.execution.inline.InlineSession;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as others save them; files.py made those in the resources. */
class ForeignFilesTest {

    private static final String SECOND = """
            {"zarr_format": 2, "shape": [2], "chunks": [2], "dtype": "<i8", "order": "C", "filters": null,
             "compressor": null, "fill_value": 0}""";
    private static final String THIRD = """
            {"zarr_format": 3, "node_type": "array", "shape": [2], "data_type": "float32", "fill_value": 0,
             "chunk_grid": {"name": "regular", "configuration": {"chunk_shape": [2]}},
             "chunk_key_encoding": {"name": "default"}, "codecs": [{"name": "bytes"}]}""";

    @TempDir
    private Path directory;

    private final InlineSession session = new InlineSession();

    private static Path resource(String name) throws URISyntaxException {
        return Path.of(ForeignFilesTest.class.getResource(name).toURI());
    }

    private List<Path> unpacked(Path archive) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip.getInputStream(entry), file);
            }
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.sorted().toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"zarr-2.zip", "zarr-3.zip"})
    void whatZarrPythonSavesIsReadBitByBit(String archive) throws Exception {
        List<Path> arrays = unpacked(resource(archive));
        assertThat(arrays)
                .hasSize(48)
                .allSatisfy(array -> assertThat(
                                ZarrArrays.open(array.resolve("array")).compute(session))
                        .isEqualTo(Npy.read(array.resolve("expected.npy"))));
    }

    @Test
    void whatXarrayAndDaskSaveIsReadAsTheyReadIt() throws Exception {
        assertThat(unpacked(resource("xarray.zip"))).hasSize(31).allSatisfy(folder -> {
            Path array = folder.resolve("array");
            boolean isStack = folder.getFileName().toString().startsWith("stack");
            assertThat((isStack ? NumpyFiles.openStack(array) : ZarrArrays.open(array)).compute(session))
                    .as(folder.toString())
                    .isEqualTo(Npy.read(folder.resolve("expected.npy")));
        });
        String packed = directory.resolve("zarr-2-packed/array").toString();
        assertThat(ChunkedArrays.in(session).rawZarr(packed).compute(session).ints())
                .startsWith(735, 810, -32767);
    }

    @Test
    void aStackThatDoesNotMatchItsDescriptionIsRefused() throws Exception {
        unpacked(resource("xarray.zip"));
        Path stack = directory.resolve("stack-1/array");
        Files.move(stack.resolve("3.npy"), stack.resolve("1.npy"), StandardCopyOption.REPLACE_EXISTING);
        assertThatThrownBy(() -> NumpyFiles.openStack(stack)).hasMessageContaining("1.npy has shape (4, 1, 8)");
        Files.delete(stack.resolve("2.npy"));
        Files.delete(stack.resolve("1.npy"));
        assertThatThrownBy(() -> NumpyFiles.openStack(stack)).hasMessageContaining("1.npy is missing");
        Files.writeString(stack.resolve("info"), "chunks of columns");
        assertThatThrownBy(() -> NumpyFiles.openStack(stack)).hasMessageContaining("axis of the stack is unknown");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"scale_factor\": [1, 2]",
                "\"_FillValue\": \"none\"",
                "\"missing_value\": 0.5",
                "\"_Unsigned\": \"true\"",
                "\"_ARRAY_DIMENSIONS\": [\"x\"]"
            })
    void attributesWithoutOneMeaningAreRefusedUnlessTheStoredNumbersAreWanted(String attribute) throws IOException {
        Files.writeString(directory.resolve(".zarray"), SECOND);
        Files.writeString(directory.resolve(".zattrs"), "{" + attribute + "}");
        assertThatThrownBy(() -> ZarrArrays.open(directory)).hasMessageContaining("rawZarr");
        assertThat(ChunkedArrays.in(session)
                        .rawZarr(directory.toString())
                        .compute(session)
                        .longs())
                .containsExactly(0, 0);
    }

    @Test
    void chunksUnderAnotherSeparatorAreNeverTakenForMissingOnes() throws IOException {
        Chunked numbers = Create.arange(16).reshape(4, 4).rechunk(2, 2);
        session.compute(ZarrArrays.saving(numbers, directory, 2));
        Files.move(
                directory.resolve("1.0"),
                Files.createDirectory(directory.resolve("1")).resolve("0"));
        assertThat(ZarrArrays.open(directory).compute(session)).isEqualTo(numbers.compute(session));

        Path metadata = directory.resolve(".zarray");
        Files.writeString(metadata, Files.readString(metadata).replace("{", "{\"dimension_separator\": \"/\", "));
        assertThatThrownBy(() -> ZarrArrays.open(directory).compute(session))
                .hasStackTraceContaining("has the separator \"/\"");
    }

    @Test
    void anArchiveGivesTheArraysThatCanBeReadAndNamesTheOthers() throws Exception {
        Path archive = resource("streamed.npz");
        assertThat(ChunkedArrays.in(session)
                        .npz(archive.toString(), "x")
                        .compute(session)
                        .doubles())
                .containsExactly(0, 1, 2, 3, 4);
        // As NumPy prints them as float32.
        assertThat(ChunkedArrays.in(session)
                        .npz(archive.toString(), "half")
                        .compute(session)
                        .floats())
                .containsExactly(0.099975586f, -2, Float.POSITIVE_INFINITY, 5.9604645e-8f);
        assertThatThrownBy(() -> ChunkedArrays.in(session).npz(archive.toString(), "names"))
                .hasMessageContaining("streamed.npz!names.npy")
                .hasMessageContaining("<U2");
        assertThatThrownBy(() -> ChunkedArrays.in(session).npz(archive.toString(), "large"))
                .hasMessageContaining("large.npy")
                .hasMessageContaining("18446744073709551615");
        assertThatThrownBy(() -> ChunkedArrays.in(session).npz(archive.toString(), "y"))
                .hasMessageContaining("no array \"y\"")
                .hasMessageContaining("[x, names, half, large]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"compressor\": null | \"compressor\": {\"id\": \"bz2\"} | bz2",
                "\"filters\": null    | \"filters\": [{\"id\": \"delta\"}] | delta",
                "\"C\"                | \"K\" | \"order\" is K",
                "\"filters\": null    | \"filters\": 1 | \"filters\" is 1",
                "\"filters\": null    | \"shards\": [2] | unknown entry \"shards\"",
                "\"filters\": null    | \"dimension_separator\": \"_\" | is _",
                "<i8                  | <M8[ns] | <M8[ns]",
                "\"fill_value\": 0    | \"fill_value\": 0.5 | fill value 0.5",
                "\"chunks\": [2]      | \"chunks\": [0] | (0,)",
                "\"fill_value\": 0}   | \"fill_value\": | not a JSON object"
            })
    void whatIsNotReadOfVersion2IsNamed(String usual, String other, String named) throws IOException {
        Path file = Files.writeString(directory.resolve(".zarray"), SECOND.replace(usual, other));
        assertThatThrownBy(() -> ZarrArrays.open(directory))
                .hasMessageContaining(file.toString())
                .hasMessageContaining(named);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"array\"            | \"group\"         | group",
                "\"float32\"          | \"string\"        | string",
                "\"default\"          | \"fanout\"        | fanout",
                "\"fill_value\": 0    | \"origin\": [1]   | unknown entry \"origin\"",
                "\"bytes\"            | \"bytes\", \"configuration\": {\"endian\": \"pdp\"} | pdp",
                "\"bytes\"            | \"bytes\", \"configuration\": {\"bits\": 12} | bits",
                "\"regular\"          | \"rectilinear\"   | rectilinear",
                "\"bytes\"            | \"vlen-utf8\"     | vlen-utf8",
                "{\"name\": \"bytes\"}| {\"name\": \"bytes\"}, {\"name\": \"numcodecs.bz2\"} | numcodecs.bz2"
            })
    void whatIsNotReadOfVersion3IsNamed(String usual, String other, String named) throws IOException {
        Path file = Files.writeString(directory.resolve("zarr.json"), THIRD.replace(usual, other));
        assertThatThrownBy(() -> ZarrArrays.open(directory))
                .hasMessageContaining(file.toString())
                .hasMessageContaining(named);
    }

    @Test
    void fillValuesMayBeBits() throws IOException {
        Files.writeString(
                directory.resolve("zarr.json"), THIRD.replace("\"fill_value\": 0", "\"fill_value\": \"0x3fc00000\""));
        assertThat(ZarrArrays.open(directory).compute(session).floats()).containsExactly(1.5f, 1.5f);
    }

    @Test
    void ofALargeShardOneTaskReadsAPart() throws IOException {
        String shards = """
                {"name": "sharding_indexed", "configuration": {"chunk_shape": [512, 500],
                 "codecs": [{"name": "bytes"}], "index_codecs": [{"name": "bytes"}]}}""";
        Files.writeString(
                directory.resolve("zarr.json"),
                THIRD.replace("{\"name\": \"bytes\"}", shards)
                        .replace("\"shape\": [2]", "\"shape\": [9000, 5000]")
                        .replace("\"chunk_shape\": [2]", "\"chunk_shape\": [5120, 5000]"));
        Chunked array = ZarrArrays.open(directory);
        assertThat(array.chunks()).isEqualTo(Chunks.regular(new long[] {9000, 5000}, 1536, 5000));
        assertThat(array.slice(Slice.of(5119, 5121), Slice.of(7, 8))
                        .compute(session)
                        .floats())
                .containsExactly(0, 0);
    }

    @Test
    void zstdThatWasStreamedHasNoLengthInFront() throws IOException {
        Files.writeString(
                directory.resolve(".zarray"),
                SECOND.replace("\"compressor\": null", "\"compressor\": {\"id\": \"zstd\"}"));
        // What the program zstd makes of 7 and -1 in a pipe.
        String frame = "28b52ffd0458810000" + "0700000000000000" + "ffffffffffffffff" + "068dc8be";
        Files.write(directory.resolve("0"), HexFormat.of().parseHex(frame));
        assertThat(ZarrArrays.open(directory).compute(session).longs()).containsExactly(7, -1);
    }

    @Test
    void aFileThatIsNoArchiveIsRefusedByName() throws IOException {
        Path file = Files.writeString(directory.resolve("other.npz"), "something else");
        assertThatThrownBy(() -> ChunkedArrays.in(session).npz(file.toString(), "x"))
                .hasMessageContaining("other.npz is not an .npz file");
    }

    @Test
    void aDamagedChunkIsRefusedByName() throws IOException {
        Files.writeString(
                directory.resolve(".zarray"),
                SECOND.replace("\"compressor\": null", "\"compressor\": {\"id\": \"blosc\"}"));
        Path chunk = Files.write(directory.resolve("0"), new byte[] {2, 1, 1, 8, 16, 0, 0, 0, 16, 0, 0, 0, 9, 9, 9, 9});
        assertThatThrownBy(() -> ZarrArrays.open(directory).compute(session))
                .hasStackTraceContaining(chunk.toString())
                .hasStackTraceContaining("Blosc buffer is damaged");
    }
}
