package io.akkord.samples.streams;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.samples.clicks.Click;
import io.akkord.samples.clicks.ClickMaker;
import io.akkord.samples.clicks.Kafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** Appends clicks to files, and to a topic if there is one, in a thread of its own, and adds them up by itself. */
final class ClickFeed implements AutoCloseable {

    static final String TOPIC = "clicks";

    private static final int USERS = 200;
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Sum(long count, long cents) {
        Sum plus(Sum other) {
            return new Sum(count + other.count, cents + other.cents);
        }
    }

    private final Path folder;
    private final Optional<Kafka> kafka;
    private final ClickMaker maker;
    private final Map<String, Sum> sums = new HashMap<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Future<?> feeding;
    private volatile int partitions;
    private volatile boolean goesOn = true;

    ClickFeed(Path folder, Optional<Kafka> kafka, int partitions, int perSecond) {
        this.folder = folder;
        this.kafka = kafka;
        this.partitions = partitions;
        this.maker = new ClickMaker(Instant.now(), perSecond, USERS);
        this.feeding = thread.submit(this::feed);
    }

    private long feed() throws IOException {
        while (goesOn) {
            Map<Integer, List<String>> lines = new TreeMap<>();
            while (maker.isDue()) {
                Click click = maker.next();
                int partition = (int) (maker.count() % partitions);
                sums.merge(
                        click.user() + " " + click.time().truncatedTo(ChronoUnit.SECONDS),
                        new Sum(1, click.cents()),
                        Sum::plus);
                lines.computeIfAbsent(partition, first -> new ArrayList<>()).add(click.json());
                kafka.ifPresent(broker -> broker.send(TOPIC, partition, click.user(), click.json()));
            }
            for (Map.Entry<Integer, List<String>> own : lines.entrySet()) {
                Files.write(
                        folder.resolve(own.getKey() + ".jsonl"),
                        own.getValue(),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return maker.count();
    }

    void usePartitions(int count) {
        partitions = count;
    }

    /** Gives the number of all clicks, when they have arrived. */
    long finish() throws Exception {
        goesOn = false;
        feeding.get();
        if (kafka.isPresent()) {
            kafka.get().flush();
        }
        return maker.count();
    }

    /** Once it is finished: how many windows are missing from these lines of JSON, and how many of them are wrong or there twice. */
    long wrongIn(List<String> windows) throws IOException {
        Map<String, Sum> missing = new HashMap<>(sums);
        long surplus = 0;
        for (String line : windows) {
            JsonNode window = JSON.readTree(line);
            Sum expected = missing.remove(
                    window.path("key").asText() + " " + window.path("start").asText());
            surplus +=
                    new Sum(window.path("count").asLong(), window.path("value").asLong()).equals(expected) ? 0 : 1;
        }
        return surplus + missing.size();
    }

    @Override
    public void close() {
        goesOn = false;
        thread.shutdownNow();
    }
}
