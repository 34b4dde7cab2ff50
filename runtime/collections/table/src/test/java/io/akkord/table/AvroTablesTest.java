package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.bag.Bag;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroTablesTest extends WithTables {

    @TempDir
    Path folder;

    /** The schema and the values are in Avro's JSON, with single quotes. Each value gets a block of its own. */
    private String write(String name, String type, String... values) throws IOException {
        Schema schema = new Schema.Parser().parse(type.replace('\'', '"'));
        try (DataFileWriter<Object> out = new DataFileWriter<>(new GenericDatumWriter<>(schema))) {
            out.setCodec(CodecFactory.deflateCodec(1))
                    .create(schema, folder.resolve(name).toFile());
            for (String value : values) {
                out.append(new GenericDatumReader<>(schema)
                        .read(null, DecoderFactory.get().jsonDecoder(schema, value.replace('\'', '"'))));
                out.sync();
            }
        }
        return folder.resolve(name).toString();
    }

    private static String record(String name, String... types) {
        return IntStream.range(0, types.length)
                .mapToObj(i -> "{'name':'" + (char) ('a' + i) + "','type':" + types[i] + "}")
                .collect(Collectors.joining(",", "{'type':'record','name':'" + name + "','fields':[", "]}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    'boolean' | true | true
                    'long' | 9007199254740993 | 9007199254740993
                    'float' | 0.1 | 0.1::float
                    'double' | 1e999 | 'inf'::double
                    'string' | 'Łódź, [1]' | 'Łódź, [1]'
                    'bytes' | 'aÿ' | unhex('61ff')
                    ['int','null'] | null | null::int
                    ['null','int','string'] | {'string':'x'} | {'int': null::int, 'string': 'x'}
                    {'type':'enum','name':'e','symbols':['A','B']} | 'B' | 'B'
                    {'type':'map','values':'int'} | {'k':1} | map {'k': 1}
                    {'type':'int','logicalType':'date'} | -1 | date '1969-12-31'
                    {'type':'int','logicalType':'time-millis'} | 1500 | time '00:00:01.5'
                    {'type':'long','logicalType':'timestamp-millis'} | -1 | timestamptz '1969-12-31 23:59:59.999+00'
                    {'type':'long','logicalType':'local-timestamp-micros'} | 1 | timestamp '1970-01-01 00:00:00.000001'
                    {'type':'long','logicalType':'timestamp-nanos'} | 1 | '1970-01-01 00:00:00.000000001+00'::timestamptz_ns
                    {'type':'long','logicalType':'local-timestamp-nanos'} | 1 | '1970-01-01 00:00:00.000000001'::timestamp_ns
                    {'type':'bytes','logicalType':'decimal','precision':19,'scale':2} | 'aaaaaaaa' | 70169967652934372.81
                    {'type':'bytes','logicalType':'decimal','precision':50,'scale':2} | 'a' | '0.97'
                    {'type':'fixed','name':'f','size':16,'logicalType':'uuid'} | 'aaaaaaaaaaaaaaaa' | repeat('61', 16)::uuid
                    """)
    void aValueKeepsItsTypeInAColumnAndInsideAList(String type, String value, String expected) throws IOException {
        String query = "select typeof(value), value::varchar from ";
        String plain = write("plain.avro", type, value);
        String nested = write("nested", "{'type':'array','items':" + record("r", type) + "}", "[{'a':" + value + "}]");

        assertThat(lines(tables.sql(query + "'" + plain + "' union all " + query + "'" + nested + "'")))
                .containsExactlyInAnyOrderElementsOf(lines(tables.sql(query + "(select " + expected
                        + " as value) union all " + query + "(select [{'a': " + expected + "}] as value)")));
    }

    @Test
    void eachRecordIsReadOnceWhereverTheFileIsCut() throws IOException {
        String file = write(
                "a.avro",
                record("r", "'string'", "'int'"),
                IntStream.range(0, 20).mapToObj(i -> "{'a':'x','b':" + i + "}").toArray(String[]::new));
        Bag<Integer> read = tables.avro(file).select("b").toBag(Integer.class);

        assertThat(read.partitions()).hasSizeGreaterThan(5);
        assertThat(read.toList()).isEqualTo(IntStream.range(0, 20).boxed().toList());
    }

    @Test
    void schemasThatHaveEvolvedAreMergedWithoutRounding() throws IOException {
        write("1.avro", record("r", "'long'", record("s", "'int'")), "{'a':1,'b':{'a':2}}");
        write(
                "2.avro",
                record("r", "'double'", record("s", "'long'", "'int'"), "'int'"),
                "{'a':0.5,'b':{'a':3,'b':4},'c':5}");
        String sums =
                "select sum(a), sum(b.a), sum(b.b), sum(c) from read_avro('" + folder + "', union_by_name = true)";

        assertRefused(() -> tables.avro(folder.toString()).rows(), "union_by_name");
        assertThat(lines(tables.sql(sums))).containsExactly("1.5 5 4 5");
        write("3.avro", record("r", "'long'"), "{'a':9007199254740993}");
        assertRefused(() -> tables.sql(sums).rows(), "3.avro", "would be rounded");
    }

    @Test
    void aDefaultThatIsNotAppliedToOlderFilesIsReported() throws IOException {
        write("1.avro", record("r", record("s", "'int'")), "{'a':{'a':1}}");
        write(
                "2.avro",
                record(
                        "r",
                        record("s", "'int'", "'int','default':7"),
                        "'string','default':'EUR'",
                        "['null','int'],'default':null"),
                "{'a':{'a':1,'b':2},'b':'USD','c':null}");

        assertThat(tables.sql("from read_avro('" + folder + "', union_by_name = true)")
                        .guesses())
                .filteredOn(guess -> guess.contains("declare a default"))
                .satisfiesExactly(
                        nested -> assertThat(nested).contains("'a.b'"),
                        column -> assertThat(column).contains("'b'"));
    }

    @Test
    void aRecursiveSchemaAndAFileThatIsCutOffAreRefused() throws IOException {
        String recursive = write("list.avro", record("node", "['null','node']"), "{'a':null}");
        byte[] whole = Files.readAllBytes(Path.of(write("whole.avro", "'int'", "1", "2")));
        Path cut = Files.write(folder.resolve("cut.avro"), Arrays.copyOf(whole, whole.length - 3));

        assertRefused(() -> tables.avro(recursive).rows(), "recursive type 'node'", "Bags.avro");
        assertRefused(() -> tables.avro(cut.toString()).rows(), "cut.avro", "truncated");
    }

    @Test
    void aDamagedValueIsRefusedWithItsCause() throws IOException {
        String symbol = "{'type':'enum','name':'e','symbols':['x']}";
        String date = "{'type':'int','logicalType':'date'}";
        String nulls = record("r", Collections.nCopies(20, "'null'").toArray(String[]::new));

        assertRefused(() -> tables.avro(damaged(symbol, 7)).rows(), "1 choices", "the index 7");
        assertRefused(() -> tables.avro(damaged("['null','int']", -1)).rows(), "2 choices", "the index -1");
        assertRefused(() -> tables.avro(damaged(date, 1L << 32)).rows(), "an int has the value 4294967296");
        assertRefused(
                () -> tables.avro(damaged("{'type':'array','items':" + nulls + "}", 100_000, 0))
                        .rows(),
                "damaged");
    }

    /** Writes a file whose only record consists of these numbers. */
    private String damaged(String type, long... numbers) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Path file = folder.resolve("damaged" + numbers[0] + ".avro");
        try (DataFileWriter<Object> out = new DataFileWriter<>(new GenericDatumWriter<>())) {
            for (long number : numbers) {
                EncoderFactory.get().directBinaryEncoder(bytes, null).writeLong(number);
            }
            out.create(new Schema.Parser().parse(type.replace('\'', '"')), file.toFile());
            out.appendEncoded(ByteBuffer.wrap(bytes.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toString();
    }
}
