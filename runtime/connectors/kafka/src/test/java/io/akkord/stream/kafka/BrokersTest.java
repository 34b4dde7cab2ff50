package io.akkord.stream.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.client.SettingsFile;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's clients refuse all of these settings before they connect. */
class BrokersTest {

    private static final String JAAS = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n"
            + "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule ";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                JAAS + "required username=\"ada\" password=\"x\"Zebra\";",
                JAAS + "Zebra;",
                "security.protocol=SASL_SSL \\\n password=\"Zebra\";"
            })
    void aMistakeInTheSettingsFileDoesNotRevealThePassword(String settings) throws IOException {
        Path file = Files.writeString(directory.resolve("kafka.properties"), settings);
        Topic topic = Topic.of("127.0.0.1:1", "clicks").withSettings(file.toString());
        StringWriter trace = new StringWriter();

        catchThrowable(() -> topic.survey(Map.of(), false)).printStackTrace(new PrintWriter(trace));

        assertThat(trace.toString()).contains("Kafka at 127.0.0.1:1", "***").doesNotContainIgnoringCase("Zebra");
    }

    @ParameterizedTest
    @MethodSource
    void aWrongSettingFailsAtOnceWithItsCause(String settings, String cause) throws IOException {
        Path file = Files.writeString(directory.resolve("kafka.properties"), settings);
        Topic topic = Topic.of("127.0.0.1:1", "clicks").withSettings(file.toString());

        assertThatThrownBy(() -> topic.survey(Map.of(), false))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining(cause);
        assertThatThrownBy(() -> topic.json(String::valueOf).write(new BatchId("out", 0), List.of(1)))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining(cause);
    }

    static String[][] aWrongSettingFailsAtOnceWithItsCause() {
        return new String[][] {
            {"security.protocol=SSL\nssl.truststore.location=missing.jks", "NoSuchFileException: missing.jks"},
            {JAAS + "required username=ada password=x", "not terminated by semi-colon"},
            {"request.timeout.ms=soon", "request.timeout.ms"}
        };
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "request.timeout.ms=30000",
                "request.timeout.ms=180000",
                "default.api.timeout.ms=5000",
                "delivery.timeout.ms=10000",
                "delivery.timeout.ms=20000\nlinger.ms=100"
            })
    void theDefaultTimeLimitsGiveWayToThoseOfTheSettingsFile(String settings) throws IOException {
        Path file = Files.writeString(directory.resolve("kafka.properties"), settings);
        Brokers brokers = new Brokers("127.0.0.1:1", Optional.of(file.toString()));

        Properties merged = brokers.client(Map.of(), Map.of("enable.idempotence", "true"), all -> all);

        assertThatNoException().isThrownBy(() -> {
            Admin.create(merged).close(Duration.ZERO);
            new KafkaProducer<>(merged, new ByteArraySerializer(), new ByteArraySerializer()).close(Duration.ZERO);
        });
        assertThat(merged).containsAllEntriesOf(SettingsFile.read(brokers.settingsFile()));
    }

    @Test
    void aMissingSettingsFileIsNoOutage() {
        Topic topic = Topic.of("127.0.0.1:1", "clicks")
                .withSettings(directory.resolve("absent").toString());

        assertThatThrownBy(() -> topic.survey(Map.of(), false))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining("absent does not exist");
    }

    @Test
    void serversWithCredentialsAreRefusedBeforeTheyReachTheJournal() {
        assertThatThrownBy(() -> Topic.of("ada:Zebra@127.0.0.1:1", "clicks"))
                .hasMessageContaining("withSettings")
                .hasMessageNotContaining("Zebra");
    }

    @Test
    void anEventTimeThatATopicRefusesGivesWayOnRequest() throws IOException {
        StatefulSink.Context context = new StatefulSink.Context(
                new BatchId("s", 1),
                Instant.EPOCH,
                Optional.empty(),
                false,
                "",
                List.of(Instant.ofEpochMilli(9_000)),
                OptionalLong.empty());
        OutgoingBatch<String> batch =
                new OutgoingBatch<>(context, List.of("a"), text -> TopicRecord.of(new byte[0], new byte[0]), true);
        batch.encode(0, record -> {});

        assertThat(batch.avoidTimestamp(0, new KafkaException("within [0, 5000]"), 0))
                .isEmpty();
        assertThat(batch.timestamp(0)).isEmpty();
    }
}
