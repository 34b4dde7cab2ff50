package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.stream.value.Window;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** State that is too large for the heap's share, and its files. */
public class LargeStateTest extends StreamFixture {
    private static final int KEYS = 70_000;
    private static final StreamOptions NIGHTLY = TOLERANT.availableNow().withParallelism(1);

    private final Kept sink = Kept.fresh();
    private final Feed feed = Feed.fresh();

    /** Each click stands for as many keys as it has cents. */
    private KeyedStream<Long, Long> keys() {
        return clicks(feed)
                .flatMap(click -> LongStream.range(0, click.cents()).boxed().toList())
                .keyBy(key -> key);
    }

    private RecordStream<Long> counts() {
        return keys().<Long>reduce(Windows.tumbling(Duration.ofDays(1)), key -> 1L, Long::sum)
                .map(Window::value);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(Path.of(WorkerEnvironment.current().stateFolder()))) {
            return all.filter(file -> file.toString().contains(sink.name()) && Files.isRegularFile(file))
                    .toList();
        }
    }

    private StreamStatus run(StreamOptions options, int keys) {
        feed.add(0, Click.at("a", 0, keys));
        return counts().start(sink.name(), sink, options).await();
    }

    @Test
    void itIsStoredByWhatChangesIsRescaledAndClosesInBoundedBatches() throws IOException {
        long whole = run(NIGHTLY, KEYS).stateBytes();
        assertThat(files()).anyMatch(file -> file.toString().endsWith(".sst"));
        assertThat(run(NIGHTLY, 10).stateBytes() - whole).isBetween(1L, 1_000L);
        run(NIGHTLY.withParallelism(3), 1_000);
        run(NIGHTLY.untilEnd(), 0);

        assertThat(sink.records().stream().collect(Collectors.groupingBy(count -> count, Collectors.counting())))
                .isEqualTo(Map.of(3L, 10L, 2L, 990L, 1L, KEYS - 1_000L));
        assertThat(sink.batches()).hasSizeGreaterThan(1);
        assertThat(files()).isEmpty();
    }

    @Test
    void oldFilesAreDeletedAndAllGoWithTheStream() throws IOException {
        for (int night = 0; night < 12; night++) {
            run(NIGHTLY, 1_500);
        }
        assertThat(files()).hasSizeBetween(1, 4);

        streams.attach(sink.name()).delete();
        assertThat(files()).isEmpty();
    }

    @Test
    void aDamagedFileFailsTheStreamByItsName() throws IOException {
        run(NIGHTLY, 10);
        Path file = files().get(0);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);

        assertThatThrownBy(() -> run(NIGHTLY.withParallelism(2), 10))
                .hasMessageContaining(file.getFileName() + " is damaged")
                .hasRootCauseInstanceOf(FileSystemException.class);
    }

    @Test
    void aWindowThatCollectsAListKeepsAllItsPieces() {
        IntStream.range(0, 4).forEach(n -> feed.add(0, Click.at("a", n, 1_500)));
        RecordStream<Integer> sizes = clicks(feed.inBatchesOf(1))
                .keyBy(Click::user)
                .<List<Long>>reduce(
                        Windows.tumbling(Duration.ofDays(1)),
                        click -> LongStream.range(0, click.cents()).boxed().toList(),
                        (a, b) -> Stream.concat(a.stream(), b.stream()).toList())
                .map(window -> window.value().size());

        assertThat(all(sizes, TO_THE_END)).containsExactly(6_000);
    }
}
