package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Operation2;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.SessionStore;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs random windowed programs through Akkord and through the test driver of Kafka Streams. {@code -Dprograms} sets their number. */
public class KafkaStreamsOracleTest extends StreamFixture {

    /** @param slide is 0 for sessions */
    private record Program(int size, int slide, int grace, Reduction reduction) {}

    public enum Reduction implements Operation2<Long, Long, Long> {
        SUM,
        MAX,
        XOR;

        @Override
        public Long apply(Long a, Long b) {
            return this == SUM ? a + b : this == MAX ? Math.max(a, b) : a ^ b;
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("programs", 24));
    }

    static IntStream fewerSeeds() {
        return seeds().filter(seed -> seed % 3 == 0);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void allWindowsHaveTheSameFinalValues(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int size = random.nextInt(10, 200);
        int slide = List.of(size, random.nextInt(size / 5, size), 0).get(seed % 3);
        Program program = new Program(
                size, slide, random.nextBoolean() ? 0 : random.nextInt(150), Reduction.values()[random.nextInt(3)]);
        List<Click> clicks = randomClicks(random, program);
        Windows windows = slide == 0
                ? Windows.sessions(Duration.ofMillis(size))
                : Windows.sliding(Duration.ofMillis(size), Duration.ofMillis(slide));

        List<Object> results = byAkkord(random, program, windows, clicks, waiting(program.grace()));

        assertThat(results)
                .as(program.toString())
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(byKafkaStreams(program, clicks));
    }

    /** The grace of Kafka Streams is the sum of the out-of-orderness and the allowed lateness. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("fewerSeeds")
    void theLastUpdateOfEachWindowHasTheSameValue(int seed) {
        SplittableRandom random = new SplittableRandom(~seed);
        int size = random.nextInt(10, 200);
        int slide = seed % 2 == 0 ? size : random.nextInt(size / 10, size);
        Program program = new Program(size, slide, random.nextInt(1, 300), Reduction.values()[random.nextInt(3)]);
        int disorder = random.nextBoolean() ? 0 : random.nextInt(program.grace());
        List<Click> clicks = randomClicks(random, program);
        Windows windows = Windows.sliding(Duration.ofMillis(size), Duration.ofMillis(slide))
                .withAllowedLateness(Duration.ofMillis(program.grace() - disorder));

        Map<Object, Object> last = new HashMap<>();
        byAkkord(random, program, windows, clicks, waiting(disorder))
                .forEach(result -> last.put(((List<?>) result).subList(0, 2), result));

        assertThat(last.values())
                .as(program.toString())
                .containsExactlyInAnyOrderElementsOf(byKafkaStreams(program, clicks));
    }

    /** No record is left out here, because complete input closes no window before its end. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("fewerSeeds")
    void sessionsOfCompleteInputEqualThoseWithAnEndlessGrace(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Program program = new Program(random.nextInt(10, 200), 0, 1_000_000, Reduction.SUM);
        List<Click> clicks = randomClicks(random, program);

        assertThat(byAkkord(
                        random,
                        program,
                        Windows.sessions(Duration.ofMillis(program.size())),
                        clicks,
                        StreamOptions.DEFAULT))
                .containsExactlyInAnyOrderElementsOf(byKafkaStreams(program, clicks));
    }

    private static StreamOptions waiting(int disorder) {
        return TOLERANT.withMaxOutOfOrderness(Duration.ofMillis(disorder));
    }

    private List<Object> byAkkord(
            SplittableRandom random, Program program, Windows windows, List<Click> clicks, StreamOptions options) {
        return all(
                clicks(Feed.of(clicks.toArray(Click[]::new)).inBatchesOf(random.nextInt(15, 200)))
                        .keyBy(Click::user)
                        .reduce(windows, Click::cents, program.reduction())
                        .map(window -> List.of(
                                window.key(),
                                window.start().toEpochMilli(),
                                window.end().toEpochMilli(),
                                window.value())),
                options.withParallelism(random.nextInt(1, 4)));
    }

    private static List<Click> randomClicks(SplittableRandom random, Program program) {
        List<Click> clicks = new ArrayList<>();
        int users = random.nextInt(1, 8);
        int disorder = random.nextInt(1, 500);
        long latest = 0;
        for (long now = 10_000; clicks.size() < 150; now += random.nextInt(40)) {
            Click click = Click.at(
                    "u" + random.nextInt(users),
                    now - (random.nextInt(3) == 0 ? random.nextInt(disorder) : 0),
                    random.nextInt(1_000));
            if (program.slide() > 0 || !mayReopen(clicks, click, latest - program.grace(), program.size())) {
                clicks.add(click);
                latest = Math.max(latest, click.time().toEpochMilli());
            }
        }
        return clicks;
    }

    /** Kafka Streams can retract a closed session and extend it, which a sink without retractions would count twice. For Akkord such
     * a record is late, so it fails the stream unless the program has chosen otherwise. */
    private static boolean mayReopen(List<Click> earlier, Click click, long watermark, long gap) {
        return earlier.stream()
                .filter(other -> other.user().equals(click.user()))
                .mapToLong(other -> other.time().toEpochMilli())
                .anyMatch(time ->
                        time + gap <= watermark && Math.abs(time - click.time().toEpochMilli()) < gap);
    }

    private Collection<Object> byKafkaStreams(Program program, List<Click> clicks) {
        StreamsBuilder builder = new StreamsBuilder();
        KGroupedStream<String, Long> byUser = builder.stream("clicks", Consumed.with(Serdes.String(), Serdes.Long()))
                .groupByKey();
        Duration grace = Duration.ofMillis(program.grace());
        // The gap of Kafka Streams includes its end, and its sessions end at their last record.
        KTable<Windowed<String>, Long> table = program.slide() == 0
                ? byUser.windowedBy(
                                SessionWindows.ofInactivityGapAndGrace(Duration.ofMillis(program.size() - 1), grace))
                        // With its default retention, the store forgets a session that is still open for a millisecond.
                        .reduce(
                                program.reduction()::apply,
                                Materialized.<String, Long, SessionStore<Bytes, byte[]>>as("sessions")
                                        .withRetention(Duration.ofDays(1)))
                : byUser.windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(program.size()), grace)
                                .advanceBy(Duration.ofMillis(program.slide())))
                        .reduce(program.reduction()::apply);
        long tail = program.slide() == 0 ? program.size() : 0;
        Map<Windowed<String>, Object> last = new HashMap<>();
        table.toStream()
                .foreach((id, value) -> last.compute(
                        id,
                        (same, before) -> value == null
                                ? null
                                : List.of(
                                        id.key(),
                                        id.window().start(),
                                        id.window().end() + tail,
                                        value)));
        Properties settings = new Properties();
        settings.put("state.dir", directory.toString());
        settings.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), settings)) {
            var topic = driver.createInputTopic(
                    "clicks", Serdes.String().serializer(), Serdes.Long().serializer());
            clicks.forEach(click -> topic.pipeInput(click.user(), click.cents(), click.time()));
        }
        return last.values();
    }
}
