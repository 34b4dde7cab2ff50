package io.akkord.bag;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.avro.Schema;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AvroFilesTest extends InlineBags {
    private static final Schema SCHEMA = new Schema.Parser().parse("""
            {"type": "record", "name": "Sale", "fields": [
              {"name": "id", "type": "long"},
              {"name": "note", "type": ["null", "string"]},
              {"name": "at", "type": {"type": "long", "logicalType": "timestamp-micros"}},
              {"name": "price", "type": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}},
              {"name": "sizes", "type": {"type": "map", "values": {"type": "array", "items": "float"}}}]}
            """);

    record Sale(long id, Optional<String> note, Instant at, BigDecimal price, Map<String, List<Float>> sizes) {}

    record SmallId(int id) {}

    private final List<Sale> sales = LongStream.range(0, 40)
            .mapToObj(n -> new Sale(
                    n << 30,
                    Optional.of("é" + n).filter(note -> n % 2 == 0),
                    Instant.EPOCH.minusNanos(1000 * n),
                    BigDecimal.valueOf(-50 * n, 2),
                    Map.of("box", List.of(0.1f, (float) n))))
            .toList();

    @ParameterizedTest
    @ValueSource(strings = {"null", "deflate", "bzip2"})
    void eachRecordIsReadOnceWhereverAFileIsCut(String codec) throws IOException {
        String file = file("a", written(codec));

        assertThat(bags.avro(file, Sale.class).toList()).isEqualTo(sales);
        assertThat(bags.withPartitionBytes(13).avro(file, Sale.class).toList()).isEqualTo(sales);
    }

    @Test
    void aFileThatIsCutOffIsAnErrorAndNoShorterFile() throws IOException {
        byte[] whole = written("null");
        for (int missing : new int[] {1, 16, 25, whole.length - 30}) {
            String file = file("cut" + missing, Arrays.copyOf(whole, whole.length - missing));

            assertThat(failureOf(bags.withPartitionBytes(300).avro(file, Sale.class)))
                    .hasMessageContainingAll(file, "truncated");
        }
        assertThat(failureOf(bags.avro(file("text", "{}"), Sale.class))).hasMessageContaining("not an Avro container");
    }

    @Test
    void aValueThatDoesNotFitIsNamed() throws IOException {
        assertThat(failureOf(bags.avro(file("a", written("null")), SmallId.class)))
                .hasMessageContainingAll("record 3: field id", "2147483648");
    }

    private byte[] written(String codec) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataFileWriter<Object> out = new DataFileWriter<>(new GenericDatumWriter<>(SCHEMA))) {
            out.setCodec(CodecFactory.fromString(codec)).setSyncInterval(200).create(SCHEMA, bytes);
            for (Sale sale : sales) {
                out.append(new GenericRecordBuilder(SCHEMA)
                        .set("id", sale.id)
                        .set("note", sale.note.orElse(null))
                        .set("at", ChronoUnit.MICROS.between(Instant.EPOCH, sale.at))
                        .set("price", ByteBuffer.wrap(sale.price.unscaledValue().toByteArray()))
                        .set("sizes", sale.sizes)
                        .build());
            }
        }
        return bytes.toByteArray();
    }
}
