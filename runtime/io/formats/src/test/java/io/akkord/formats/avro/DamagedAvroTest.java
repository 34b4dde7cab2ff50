package io.akkord.formats.avro;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DamagedAvroTest {

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'enum','name':'e','symbols':['x']} | null   | 1             | 0e         | a value has the index 7
            ['null','int']                             | null   | 1             | 8080808020 | a value has the index 4294967296
            'int'                                      | null   | 1             | 8080808020 | an int has the value 4294967296
            'null'                                     | null   | 1000000000000 | ``         | truncated or damaged
            'int'                                      | snappy | 1             | ``         | truncated or damaged
            'Unknown'                                  | null   | 1             | 00         | a type that it does not define
            """)
    void aDamagedFileIsRefusedWithItsCause(String schema, String codec, long records, String block, String cause)
            throws IOException {
        assertRefused(file(schema, codec, records, HexFormat.of().parseHex(block)), cause);
    }

    @Test
    void aNumberThatNeverEndsIsRefused() throws IOException {
        assertRefused(HexFormat.of().parseHex("4f626a01" + "80".repeat(20) + "00"), "more than ten bytes");
    }

    @Test
    void aLongChainOfNamedTypesIsRefusedWithoutAnError() throws IOException {
        int length = 20_000;
        String chain = IntStream.range(0, length)
                .mapToObj(i -> "{'type':'record','name':'r%d','fields':[{'name':'a','type':'r%d'}]}"
                        .formatted(i, (i + 1) % length))
                .collect(Collectors.joining(",", "[", "]"));

        assertRefused(file(chain, "null", 1, new byte[1]), "nested");
    }

    private static byte[] file(String schema, String codec, long records, byte[] block) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Encoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);
        out.writeFixed(DataFileConstants.MAGIC);
        out.writeLong(2);
        out.writeString(DataFileConstants.SCHEMA);
        out.writeString(schema.replace('\'', '"'));
        out.writeString(DataFileConstants.CODEC);
        out.writeString(codec);
        out.writeLong(0);
        out.writeFixed(new byte[DataFileConstants.SYNC_SIZE]);
        out.writeLong(records);
        out.writeBytes(block);
        out.writeFixed(new byte[DataFileConstants.SYNC_SIZE]);
        return bytes.toByteArray();
    }

    private void assertRefused(byte[] bytes, String cause) throws IOException {
        Storage storage = Storage.unguarded();
        StoredFile file =
                storage.stat(Files.write(folder.resolve("a.avro"), bytes).toString());

        assertThatIOException()
                .isThrownBy(() -> {
                    try (AvroReader reader = new AvroReader(storage, file, 0, file.size(), 1 << 24)) {
                        reader.next();
                        reader.read(Object.class);
                    }
                })
                .withMessageContaining(cause);
    }
}
