package io.akkord.persistence.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.actors.protocol.Contents;
import io.akkord.persistence.schema.CatalogueEventSchema;
import io.akkord.persistence.schema.CoordinationEventSchema;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.schema.SchemaException;
import io.akkord.persistence.schema.StoredBody;
import io.akkord.samples.fuzz.FuzzTarget;
import io.akkord.samples.fuzz.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** An input is a record of the journal, whose checksum the target corrects. An event must survive a round trip. */
public final class JournalFuzzTarget implements FuzzTarget {
    private static final String ID = "fuzz";

    /** The golden files hold each version of each event, as the writer of that version made it. */
    private static final Path GOLDEN = Path.of("../../../runtime/legacy/src/test/resources/golden");

    private static final List<EventSchema<?>> SCHEMAS =
            List.of(GraphEventSchema.INSTANCE, CatalogueEventSchema.INSTANCE, CoordinationEventSchema.INSTANCE);

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> records = new ArrayList<>();
        try (Stream<Path> files = Files.walk(GOLDEN)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".cbor"))
                    .sorted()
                    .toList()) {
                String type = file.getFileName().toString().replace(".cbor", "");
                int version = Integer.parseInt(
                        file.getParent().getFileName().toString().substring(1));
                StoredBody body = new StoredBody(type, version, Files.readAllBytes(file));
                records.add(new Envelope(1, ChainPosition.origin(ID).hash(), body).toBytes());
            }
        }
        return records;
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        byte[] bytes = input.clone();
        if (bytes.length >= Envelope.TYPE_AT) {
            ByteBuffer.wrap(bytes).putInt(Envelope.CRC_AT, Envelope.crc(bytes, Envelope.CRC_AT));
        }
        JournalRecord record = new JournalRecord(bytes);
        Chain chain = new Chain(ID, null);
        assertThat(chain.accept(record).isPresent()).isEqualTo(chain.damage().isEmpty());
        boolean isAccepted = false;
        for (EventSchema<?> schema : SCHEMAS) {
            isAccepted |= accepts(schema, record);
        }
        return isAccepted;
    }

    private static <E> boolean accepts(EventSchema<E> schema, JournalRecord record) throws Exception {
        if (Envelope.check(record.bytes()).isEmpty()) {
            Outcome.of(() -> schema.fields(Envelope.read(record.bytes()).body()), SchemaException.class);
        }
        Outcome<E> event = Outcome.of(() -> RecordDecoder.decode(record, schema), SchemaException.class);
        if (event.isAccepted()) {
            assertThat(Contents.hasNull(event.value()))
                    .as("an event has a null")
                    .isFalse();
            assertThat(Contents.of(schema.decode(schema.encode(event.value())))).isEqualTo(Contents.of(event.value()));
        }
        return event.isAccepted();
    }
}
