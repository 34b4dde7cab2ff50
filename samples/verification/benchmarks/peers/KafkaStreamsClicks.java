//DEPS org.apache.kafka:kafka-streams:4.4.0

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.Stores;

/** The jobs of {@code akkord bench stream} on Kafka Streams, exactly once, in two threads, with its state in memory. */
public final class KafkaStreamsClicks {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration WINDOW = Duration.ofSeconds(1);

    public record Click(String user, String time, long cents) {}

    private record Sum(long count, long cents) {}

    /** @param arguments the job, the broker, and the two topics */
    public static void main(String[] arguments) throws IOException {
        boolean isSums = arguments[0].equals("SUMS");
        StreamsBuilder builder = new StreamsBuilder();
        Serde<Click> json = Serdes.serdeFrom((topic, click) -> write(click), (topic, bytes) -> read(bytes));
        KStream<String, Click> clicks = builder.stream(
                arguments[2],
                Consumed.with(Serdes.String(), json)
                        .withTimestampExtractor((each, latest) -> Instant.parse(((Click) each.value()).time()).toEpochMilli()));
        (isSums ? sums(clicks) : clicks.filter((user, click) -> click.cents() < 10).mapValues(KafkaStreamsClicks::write))
                .to(arguments[3], Produced.with(Serdes.String(), Serdes.ByteArray()));
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "application.id", arguments[3],
                "bootstrap.servers", arguments[1],
                "state.dir", "kafka-streams",
                "processing.guarantee", "exactly_once_v2",
                "num.stream.threads", 2,
                "commit.interval.ms", isSums ? 1_000 : 100));
        new KafkaStreams(builder.build(), settings).start();
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    /** The topic is partitioned by user already, so nothing is shuffled. */
    private static KStream<String, byte[]> sums(KStream<String, Click> clicks) {
        Serde<Sum> longs = Serdes.serdeFrom(
                (topic, sum) -> ByteBuffer.allocate(16).putLong(sum.count()).putLong(sum.cents()).array(),
                (topic, bytes) -> new Sum(ByteBuffer.wrap(bytes).getLong(), ByteBuffer.wrap(bytes).getLong(8)));
        return clicks.groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(WINDOW, Duration.ofMillis(300)))
                .aggregate(
                        () -> new Sum(0, 0),
                        (user, click, sum) -> new Sum(sum.count() + 1, sum.cents() + click.cents()),
                        Materialized.<String, Sum>as(Stores.inMemoryWindowStore("sums", Duration.ofHours(1), WINDOW, false))
                                .withKeySerde(Serdes.String())
                                .withValueSerde(longs))
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                .toStream()
                .map((window, sum) -> KeyValue.pair(window.key(), write(Map.of(
                        "key", window.key(),
                        "start", window.window().startTime().toString(),
                        "end", window.window().endTime().toString(),
                        "count", sum.count(),
                        "value", sum.cents()))));
    }

    private static Click read(byte[] json) {
        try {
            return JSON.readValue(json, Click.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] write(Object value) {
        try {
            return JSON.writeValueAsBytes(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
