package io.akkord.stream.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.cluster.postgres.Mosquitto;
import io.akkord.samples.sensors.Uplink;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.internal.DataLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker of the test's own, workers that can be stopped, and a stream's part in reading a source. */
@Timeout(120)
abstract class MqttFixture {

    @TempDir
    Path directory;

    Mosquitto broker;
    MqttTopics source;
    final Reader stream = new Reader();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @BeforeEach
    void requireMosquitto() {
        assumeTrue(Mosquitto.isInstalled(), "mosquitto is not installed");
    }

    @AfterEach
    void closeAll() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    void startBroker(String... settings) throws IOException {
        broker = Mosquitto.start(directory, settings);
        open.push(broker);
        source = topics("a/#");
    }

    MqttTopics topics(String... filters) {
        return MqttTopics.of(
                broker.address(), "reader", directory.resolve("log").toString(), filters);
    }

    MqttTopics withSettings(String... lines) throws IOException {
        return source.withSettings(Files.write(directory.resolve("mqtt.properties"), List.of(lines))
                .toString());
    }

    void publish(String topic, List<String> texts) {
        try (Uplink uplink = new Uplink(broker)) {
            uplink.publish(texts.stream()
                    .map(text -> Uplink.message(topic, text).build())
                    .toList());
        }
    }

    void publish(String... texts) {
        publish("a/1", List.of(texts));
    }

    static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    List<Path> segments() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("log"))) {
            return files.filter(file -> file.toString().endsWith(".segment"))
                    .sorted()
                    .toList();
        }
    }

    static List<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("akkord-mqtt"))
                .toList();
    }

    final class Worker implements AutoCloseable {
        private final Provisions given;

        Worker() {
            this(List.of(directory.toString(), "mqtt:" + broker.address()));
        }

        Worker(List<String> allowed) {
            given = new Provisions(directory, new Provisions.Limits(1 << 20, 1, allowed), bytes -> {});
            open.push(this);
        }

        <T> T call(Callable<T> task) throws Exception {
            return new WorkerEnvironment(given).bind().call(() -> task.call());
        }

        /** Plans and reads one batch. */
        Worker batch() throws Exception {
            for (Range range : call(() -> source.survey(stream))) {
                call(() -> {
                    source.read(range, stream);
                    return stream.last.put(range.split(), range);
                });
            }
            return this;
        }

        List<String> readUntil(BooleanSupplier isDone) throws Exception {
            do {
                batch();
            } while (!isDone.getAsBoolean());
            return stream.texts();
        }

        List<String> readUpTo(String text) throws Exception {
            return readUntil(() -> stream.texts().contains(text));
        }

        @Override
        public void close() {
            given.close();
        }
    }

    static final class Reader implements Source.Survey, Source.Receiver {
        final Map<String, Range> last = new HashMap<>();
        final List<SourceRecord> records = new ArrayList<>();
        final Set<String> losses = new LinkedHashSet<>();
        boolean acceptsLosses;

        List<String> texts() {
            return records.stream()
                    .map(record -> new String(record.value(), UTF_8))
                    .toList();
        }

        @Override
        public void accept(long offset, byte[] bytes) {
            throw new AssertionError("a message has a topic");
        }

        @Override
        public void accept(SourceRecord record) {
            records.add(record);
        }

        @Override
        public void lost(String description) {
            if (!acceptsLosses) {
                throw DataLoss.refused(description);
            }
            losses.add(description);
        }

        @Override
        public Map<String, Range> last() {
            return last;
        }

        @Override
        public boolean isMissing(String split) {
            return false;
        }

        @Override
        public boolean isFinal() {
            return false;
        }

        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public Duration idleness() {
            return Duration.ZERO;
        }

        @Override
        public void blocked(String split) {}

        @Override
        public void idle(String split) {}
    }
}
