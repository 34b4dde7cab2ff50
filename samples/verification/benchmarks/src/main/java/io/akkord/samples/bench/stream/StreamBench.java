package io.akkord.samples.bench.stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.api.AkkordException;
import io.akkord.samples.bench.stream.Contender.Job;
import io.akkord.samples.clicks.Click;
import io.akkord.samples.clicks.ClickMaker;
import io.akkord.samples.clicks.Kafka;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** Feeds contenders, and watches their sinks as a reader of committed records does. For one thread. */
final class StreamBench {

    static final int PER_SECOND = 10_000;

    private static final String BACKLOG = "backlog";
    private static final int PARTITIONS = 2;
    private static final int USERS = 1_000;
    private static final Duration POLL = Duration.ofMillis(5);
    private static final Duration SILENCE = Duration.ofSeconds(10);
    private static final int MOST_SILENCES = 12;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param perSecond behind the first third, in which its code is compiled */
    record Rate(double perSecond, double seconds, boolean isRight) {}

    /** From sending a click to reading it in the sink. */
    record Latency(long p50Millis, long p99Millis) {}

    private final Kafka kafka;
    private final long clicks;
    private long cents;

    /** Fills a topic, in which a last click of each partition closes all windows. */
    StreamBench(Kafka kafka, long clicks) throws Exception {
        this.kafka = kafka;
        this.clicks = clicks;
        kafka.create(BACKLOG, PARTITIONS);
        Instant end = Instant.now();
        ClickMaker maker = new ClickMaker(end.minusSeconds(clicks / PER_SECOND + 60), PER_SECOND, USERS);
        while (maker.count() < clicks) {
            Click click = maker.next();
            cents += click.cents();
            send(BACKLOG, click);
        }
        for (int partition = 0; partition < PARTITIONS; partition++) {
            kafka.send(BACKLOG, partition, "last", new Click("last", end, 0).json());
        }
        kafka.flush();
    }

    /** Each user stays in one partition, as some peers need. */
    private void send(String topic, Click click) {
        kafka.send(topic, Math.floorMod(click.user().hashCode(), PARTITIONS), click.user(), click.json());
    }

    Rate rate(Contender contender) throws Exception {
        String sink = contender.name() + "-sums";
        kafka.create(sink, PARTITIONS);
        long begin = System.nanoTime();
        try (Contender.Running job = contender.start(Job.SUMS, kafka.servers(), BACKLOG, sink);
                Watch watch = new Watch(kafka.reader(sink), job)) {
            watch.addUpTo(clicks / 3);
            long warm = System.nanoTime();
            long before = watch.count;
            watch.addUpTo(clicks);
            long end = System.nanoTime();
            return new Rate(
                    (clicks - before) * 1e9 / (end - warm),
                    (end - begin) / 1e9,
                    watch.count == clicks && watch.value == cents);
        }
    }

    /** The first half of the time, from its first answer on, is not measured. */
    Latency latency(Contender contender, Duration length) throws Exception {
        String source = contender.name() + "-live";
        String sink = contender.name() + "-cheap";
        kafka.create(source, PARTITIONS);
        kafka.create(sink, PARTITIONS);
        try (Contender.Running job = contender.start(Job.CHEAP, kafka.servers(), source, sink);
                Watch watch = new Watch(kafka.reader(sink), job)) {
            send(source, new Click("first", Instant.now(), 0));
            watch.awaitAny();
            feed(source, watch, length.dividedBy(2));
            List<Long> millis =
                    feed(source, watch, length.dividedBy(2)).stream().sorted().toList();
            return new Latency(millis.get(millis.size() / 2), millis.get(millis.size() * 99 / 100));
        }
    }

    /** Gives the delays of what has arrived meanwhile: at least one. */
    private List<Long> feed(String source, Watch watch, Duration length) throws IOException {
        ClickMaker maker = new ClickMaker(Instant.now(), PER_SECOND, USERS);
        List<Long> millis = new ArrayList<>();
        long count = length.toMillis() * PER_SECOND / 1_000;
        while (maker.count() < count || millis.isEmpty()) {
            while (maker.count() < count && maker.isDue()) {
                Click click = maker.next();
                send(source, new Click(click.user(), Instant.ofEpochMilli(System.currentTimeMillis()), click.cents()));
            }
            for (JsonNode click : watch.poll()) {
                millis.add(System.currentTimeMillis()
                        - Instant.parse(click.path("time").asText()).toEpochMilli());
            }
        }
        return millis;
    }

    private static final class Watch implements AutoCloseable {

        final KafkaConsumer<String, String> reader;
        final Contender.Running job;
        long heard = System.nanoTime();
        int silences;
        long count;
        long value;

        Watch(KafkaConsumer<String, String> reader, Contender.Running job) {
            this.reader = reader;
            this.job = job;
        }

        /** And on, while more is there at once: a commit counts as a whole. */
        void addUpTo(long clicks) throws IOException {
            for (List<JsonNode> sums = poll(); count < clicks || !sums.isEmpty(); sums = poll()) {
                for (JsonNode sum : sums) {
                    count += sum.path("count").asLong();
                    value += sum.path("value").asLong();
                }
            }
        }

        void awaitAny() throws IOException {
            boolean isSilent = true;
            while (isSilent) {
                isSilent = poll().isEmpty();
            }
        }

        List<JsonNode> poll() throws IOException {
            List<JsonNode> values = new ArrayList<>();
            for (ConsumerRecord<String, String> record : reader.poll(POLL)) {
                values.add(JSON.readTree(record.value()));
            }
            if (!values.isEmpty()) {
                heard = System.nanoTime();
                silences = 0;
            } else if (System.nanoTime() - heard > SILENCE.toNanos() * (silences + 1)) {
                job.requireAlive();
                if (++silences == MOST_SILENCES) {
                    throw new AkkordException("nothing has come into " + reader.assignment() + " for "
                            + SILENCE.multipliedBy(silences).toSeconds() + " s");
                }
            }
            return values;
        }

        @Override
        public void close() {
            reader.close();
        }
    }
}
