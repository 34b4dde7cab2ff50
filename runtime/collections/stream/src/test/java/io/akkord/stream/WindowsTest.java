package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Task;
import io.akkord.bag.value.Pair;
import io.akkord.stream.file.Folder;
import io.akkord.stream.value.Window;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Windows, joins and state beside the plainest way to compute them. */
public class WindowsTest extends StreamFixture {

    private static final long LATENESS = 50;

    /** Three files whose times go on, and sometimes back by more than is allowed. */
    private static List<List<Click>> randomFiles(SplittableRandom random, int users) {
        return IntStream.range(0, 3)
                .mapToObj(file -> LongStream.range(0, 100 + random.nextInt(200))
                        .mapToObj(n ->
                                Click.at("u" + random.nextInt(users), (file + 1) * 7 * n - 400 - random.nextInt(90), n))
                        .toList())
                .toList();
    }

    /** The clicks that arrive before their own file's watermark has reached the end of their window. */
    private static List<Click> punctual(List<List<Click>> files, LongUnaryOperator windowEnd) {
        List<Click> all = new ArrayList<>();
        for (List<Click> file : files) {
            long latest = -1_000_000;
            for (Click click : file) {
                latest = Math.max(latest, click.time().toEpochMilli());
                if (windowEnd.applyAsLong(click.time().toEpochMilli()) > latest - LATENESS) {
                    all.add(click);
                }
            }
        }
        all.sort(Comparator.comparing(Click::time));
        return all;
    }

    private static long endOfHundred(long time) {
        return Math.floorDiv(time, 100) * 100 + 100;
    }

    private static Window<String, Long> window(List<Click> clicks, long start, long end) {
        return new Window<>(
                clicks.get(0).user(),
                Instant.ofEpochMilli(start),
                Instant.ofEpochMilli(end),
                clicks.size(),
                clicks.stream().mapToLong(Click::cents).sum());
    }

    private static Collection<List<Click>> byUser(List<Click> clicks) {
        return clicks.stream().collect(Collectors.groupingBy(Click::user)).values();
    }

    private static List<Object> sliding(List<List<Click>> files, long size, long slide) {
        List<Object> windows = new ArrayList<>();
        for (long start = -30 * slide; start < 7_000; start += slide) {
            long from = start;
            byUser(punctual(files, time -> from + size).stream()
                            .filter(click -> click.time().toEpochMilli() >= from
                                    && click.time().toEpochMilli() < from + size)
                            .toList())
                    .forEach(own -> windows.add(window(own, from, from + size)));
        }
        return windows;
    }

    private static List<Object> sessions(List<Click> clicks, long gap) {
        List<Object> windows = new ArrayList<>();
        for (List<Click> own : byUser(clicks)) {
            for (int first = 0, next = 1; next <= own.size(); next++) {
                long end = own.get(next - 1).time().toEpochMilli() + gap;
                if (next == own.size() || own.get(next).time().toEpochMilli() >= end) {
                    windows.add(window(
                            own.subList(first, next), own.get(first).time().toEpochMilli(), end));
                    first = next;
                }
            }
        }
        return windows;
    }

    private static StreamOptions options(int seed) {
        return TO_THE_END.withMaxOutOfOrderness(Duration.ofMillis(LATENESS)).withParallelism(1 + seed % 3);
    }

    private RecordStream<Window<String, Long>> sums(Folder folder, Windows windows) {
        return clicks(folder).keyBy(Click::user).reduce(windows, Click::cents, Long::sum);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void windowsAreTheSameHoweverBatchesAndLanesAreCut(int seed) throws IOException {
        List<List<Click>> files = randomFiles(new SplittableRandom(seed), seed == 1 ? 1 : 5);
        List<Click> every = punctual(files, time -> Long.MAX_VALUE);
        Folder folder = folder("in", files).withBatchBytes(seed == 4 ? 1 << 20 : 1);
        Duration size = Duration.ofMillis(100);

        assertThat(punctual(files, WindowsTest::endOfHundred)).hasSizeLessThan(every.size());
        assertThat(all(sums(folder, Windows.tumbling(size)), options(seed)))
                .containsExactlyInAnyOrderElementsOf(sliding(files, 100, 100));
        assertThat(all(sums(folder, Windows.sliding(size, Duration.ofMillis(30))), options(seed)))
                .containsExactlyInAnyOrderElementsOf(sliding(files, 100, 30));
        assertThat(all(
                        sums(folder, Windows.sessions(Duration.ofMillis(25))),
                        options(seed).withMaxOutOfOrderness(Duration.ofMillis(90))))
                .containsExactlyInAnyOrderElementsOf(sessions(every, 25));
    }

    @Test
    void windowsOfWindowsAreThoseOfTheRecords() throws IOException {
        List<List<Click>> files = randomFiles(new SplittableRandom(5), 4);
        RecordStream<String> twice = sums(
                        folder("in", files).withBatchBytes(1), Windows.tumbling(Duration.ofMillis(100)))
                .keyBy(Window::key)
                .reduce(Windows.tumbling(Duration.ofMillis(500)), Window::value, Long::sum)
                .map(WindowsTest::withoutCount);

        assertThat(all(twice, options(1)))
                .containsExactlyInAnyOrderElementsOf(
                        sliding(List.of(punctual(files, WindowsTest::endOfHundred)), 500, 500).stream()
                                .map(window -> withoutCount((Window<?, ?>) window))
                                .toList());
    }

    public static String withoutCount(Window<?, ?> window) {
        return window.key() + " " + window.start() + " " + window.value();
    }

    @Test
    void aJoinPairsAllThatAreNearEachOtherOnce() throws IOException {
        List<List<Click>> left = randomFiles(new SplittableRandom(6), 5);
        List<List<Click>> right = randomFiles(new SplittableRandom(7), 5);
        RecordStream<Pair<Click, Click>> pairs = clicks(folder("left", left).withBatchBytes(1))
                .keyBy(Click::user)
                .join(clicks(folder("right", right).withBatchBytes(6000)).keyBy(Click::user), Duration.ofMillis(20));
        List<Click> others = punctual(right, time -> time + 21);

        assertThat(all(pairs, options(1)))
                .containsExactlyInAnyOrderElementsOf(punctual(left, time -> time + 21).stream()
                        .flatMap(one -> others.stream()
                                .filter(other -> other.user().equals(one.user()))
                                .filter(other -> Duration.between(one.time(), other.time())
                                                .abs()
                                                .toMillis()
                                        <= 20)
                                .map(other -> new Pair<>(one, other)))
                        .toList());
    }

    public static Pair<List<Long>, List<Long>> append(Optional<List<Long>> before, Click click) {
        List<Long> all = before.orElseGet(ArrayList::new);
        all.add(click.cents());
        return new Pair<>(all, all);
    }

    @Test
    void stateThatIsChangedInPlaceIsKeptForEachKey() throws IOException {
        Folder folder = folder(
                "in",
                List.of(List.of(Click.at("a", 0, 1), Click.at("b", 5, 2), Click.at("a", 9, 3), Click.at("a", 19, 4))));

        assertThat(all(
                        clicks(folder).keyBy(Click::user).mapWithState(Duration.ofMillis(10), WindowsTest::append),
                        TO_THE_END))
                .containsExactlyInAnyOrder(List.of(1L), List.of(2L), List.of(1L, 3L), List.of(1L, 3L, 4L));
    }

    @Test
    void recordsAreLookedUpInWhatIsPublished() throws IOException {
        session.publish("cities", Task.literal(Map.of("a", "Ulm")));
        RecordStream<Click> clicks = clicks(folder("in", List.of(List.of(Click.at("a", 0, 1), Click.at("b", 0, 2)))));

        assertThat(all(
                        clicks.<String>lookUp("cities", Click::user)
                                .map(pair -> pair.second().orElse("?")),
                        TO_THE_END))
                .containsExactly("Ulm", "?");
    }

    @Test
    void aKeyThatEqualsOnlyItselfIsRefused() throws IOException {
        RecordStream<Window<long[], Long>> byArray = clicks(folder("in", List.of(List.of(Click.at("a", 0, 1)))))
                .keyBy(click -> new long[] {click.cents()})
                .reduce(Windows.tumbling(Duration.ofSeconds(1)), Click::cents, Long::sum);

        assertThatThrownBy(() -> all(byArray, TO_THE_END)).hasMessageContaining("an array cannot be a key");
    }
}
