package io.akkord.samples.clicks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.RejectedRecordsException;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.kafka.Topic;
import io.akkord.stream.kafka.TopicRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;

/** A worker that calls the sink of a topic as a stream with an outbox does. */
final class TopicWriter implements AutoCloseable {

    /** A record without content makes the encoder throw. */
    record Event(TopicRecord content, Instant time) {
        static Event of(String key, String value) {
            return new Event(
                    TopicRecord.of(key == null ? null : key.getBytes(UTF_8), value.getBytes(UTF_8)), Instant.EPOCH);
        }

        Event at(Instant eventTime) {
            return new Event(content, eventTime);
        }

        Event stamped(Instant timestamp) {
            return new Event(content.withTimestamp(timestamp), time);
        }
    }

    /** The indexes that each call has rejected. */
    final List<Set<Integer>> rejections = new ArrayList<>();

    Instant planned = Instant.now();
    OptionalLong previous = OptionalLong.empty();
    String memo = "";

    private final Provisions worker;
    private final Topic topic;

    TopicWriter(Path directory, Topic topic, String settings) throws IOException {
        this.worker = new Provisions(directory, new Provisions.Limits(1 << 20, 1, List.of("*")), bytes -> {});
        this.topic = topic.withSettings(Files.writeString(Files.createTempFile(directory, "", ""), settings)
                .toString());
    }

    Path settingsFile() {
        return Path.of(topic.brokers().settingsFile().orElseThrow());
    }

    void call(long batch, List<Event> events) throws Exception {
        StatefulSink.Context context = new StatefulSink.Context(
                new BatchId(topic.topic(), batch),
                planned,
                Optional.empty(),
                false,
                memo,
                events.stream().map(Event::time).toList(),
                previous);
        new WorkerEnvironment(worker).bind().call(() -> {
            memo = ((StatefulSink<Event>) topic.<Event>records(event -> Objects.requireNonNull(event.content())))
                    .write(context, events)
                    .memo();
            return null;
        });
    }

    /** Calls the sink until it accepts what it has not rejected. */
    void deliver(long batch, List<Event> events) throws Exception {
        try {
            call(batch, events);
        } catch (RejectedRecordsException e) {
            rejections.add(e.causes().keySet());
            deliver(
                    batch,
                    IntStream.range(0, events.size())
                            .filter(index -> !e.causes().containsKey(index))
                            .mapToObj(events::get)
                            .toList());
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
