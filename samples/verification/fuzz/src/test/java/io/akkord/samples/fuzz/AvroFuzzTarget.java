package io.akkord.samples.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.formats.avro.AvroReader;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.RandomData;

/**
 * The first byte of an input chooses between a whole container file, and a schema with one record behind a zero byte, of which the
 * target makes a file. Apache Avro must read the same values from the bytes of each record that is accepted.
 */
final class AvroFuzzTarget implements FuzzTarget {
    private static final int FILE = 0;
    private static final int RECORD = 1;
    private static final int SYNC_BYTES = 16;
    private static final int MOST_BLOCK_BYTES = 1 << 20;

    /** A small file can hold any number of records, which a reader takes one by one. */
    private static final int MOST_RECORDS = 8;

    private static final List<String> SCHEMAS = List.of("""
            {"type":"record","name":"R","fields":[{"name":"i","type":"int"},{"name":"s","type":["null","string","R"]},
            {"name":"e","type":{"type":"enum","name":"E","symbols":["A","B"]}},{"name":"b","type":"boolean"},
            {"name":"f","type":{"type":"fixed","name":"F","size":2}},{"name":"d","type":["double","float","bytes"]}]}""", """
            {"type":"map","values":{"type":"array","items":["null","long"]}}""", """
            {"type":"array","items":"null"}""", """
            {"type":"int","logicalType":"date"}""", """
            {"type":"long","logicalType":"timestamp-micros"}""", """
            {"type":"long","logicalType":"local-timestamp-nanos"}""", """
            {"type":"fixed","name":"D","size":3,"logicalType":"decimal","precision":6,"scale":2}""");

    private final Storage storage = Storage.unguarded();
    private final Path file = Files.createTempFile("akkord-fuzz", ".avro");

    AvroFuzzTarget() throws IOException {}

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> files = new ArrayList<>();
        for (String schema : SCHEMAS) {
            files.add(FuzzTarget.variant(RECORD, withRecord(schema)));
        }
        for (String codec : List.of("null", "deflate", "snappy", "zstandard", "bzip2", "xz")) {
            files.add(FuzzTarget.variant(FILE, written("\"long\"", codec)));
        }
        return files;
    }

    private static byte[] withRecord(String schemaText) throws IOException {
        Schema schema = new Schema.Parser().parse(schemaText);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes((schemaText + "\0").getBytes(UTF_8));
        new GenericDatumWriter<>(schema)
                .write(
                        new RandomData(schema, 1, 1L).iterator().next(),
                        EncoderFactory.get().directBinaryEncoder(bytes, null));
        return bytes.toByteArray();
    }

    /** The lengths in this file are right, so the fuzzer can insert and remove bytes. */
    private static byte[] fileOf(byte[] schemaAndRecord) throws IOException {
        String[] parts = new String(schemaAndRecord, ISO_8859_1).split("\0", 2);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Encoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);
        out.writeFixed(DataFileConstants.MAGIC);
        out.writeLong(1);
        out.writeString(DataFileConstants.SCHEMA);
        out.writeBytes(parts[0].getBytes(ISO_8859_1));
        out.writeLong(0);
        out.writeFixed(new byte[SYNC_BYTES]);
        out.writeLong(1);
        out.writeBytes(parts[parts.length - 1].getBytes(ISO_8859_1));
        out.writeFixed(new byte[SYNC_BYTES]);
        return bytes.toByteArray();
    }

    private static byte[] written(String schemaText, String codec) throws IOException {
        Schema schema = new Schema.Parser().parse(schemaText);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataFileWriter<Object> out = new DataFileWriter<>(new GenericDatumWriter<>(schema))) {
            out.setCodec(codec.equals("xz") ? CodecFactory.xzCodec(0) : CodecFactory.fromString(codec));
            out.create(schema, bytes, new byte[SYNC_BYTES]);
            for (Object value : new RandomData(schema, 2, 1L)) {
                out.append(value);
                out.sync();
            }
        }
        return bytes.toByteArray();
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        byte[] bytes = Arrays.copyOfRange(input, 1, input.length);
        Files.write(file, input[0] == FILE ? bytes : fileOf(bytes));
        StoredFile stored = storage.stat(file.toString());
        if (input[0] == FILE) {
            Outcome.of(() -> records(stored, bytes.length / 2), IOException.class);
        }
        Outcome<Records> read = Outcome.of(() -> records(stored, 0), IOException.class);
        if (read.isAccepted() && !read.value().schema.toString().contains("logicalType")) {
            requireSameAsApacheAvro(stored, read.value());
        }
        return read.isAccepted();
    }

    private record Records(Schema schema, List<Object> values) {}

    private Records records(StoredFile stored, long from) throws IOException {
        try (AvroReader reader = new AvroReader(storage, stored, from, stored.size(), MOST_BLOCK_BYTES)) {
            List<Object> values = new ArrayList<>();
            while (values.size() < MOST_RECORDS && reader.next()) {
                values.add(reader.read(Object.class));
            }
            return new Records(reader.schema(), values);
        }
    }

    /** Only the decoder is the oracle, because Avro's reader of files checks less than Akkord's. */
    private void requireSameAsApacheAvro(StoredFile stored, Records own) throws IOException {
        GenericDatumReader<Object> oracle =
                new GenericDatumReader<>(own.schema, own.schema, new GenericData().setFastReaderEnabled(false));
        try (AvroReader reader = new AvroReader(storage, stored, 0, stored.size(), MOST_BLOCK_BYTES)) {
            for (Object value : own.values) {
                reader.next();
                reader.read(in -> assertThat(plain(value)).isEqualTo(plain(oracle.read(null, in.decoder()))));
            }
        }
    }

    /** Returns a value of either reader in one form. */
    private static Object plain(Object value) {
        Map<String, Object> members = new HashMap<>();
        if (value instanceof GenericRecord record) {
            record.getSchema().getFields().forEach(field -> members.put(field.name(), plain(record.get(field.pos()))));
            return members;
        }
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, member) -> members.put(key.toString(), plain(member)));
            return members;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(AvroFuzzTarget::plain).toList();
        }
        if (value instanceof GenericFixed fixed) {
            return ByteBuffer.wrap(fixed.bytes());
        }
        if (value instanceof byte[] bytes) {
            return ByteBuffer.wrap(bytes);
        }
        return value instanceof ByteBuffer ? value : String.valueOf(value);
    }

    @Override
    public void close() throws IOException {
        Files.delete(file);
    }
}
