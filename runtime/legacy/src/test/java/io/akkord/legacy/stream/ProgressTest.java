package io.akkord.legacy.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.stream.connect.Range;
import io.akkord.stream.internal.source.SplitHistory;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When the watermark moves. */
class ProgressTest {

    private static final long IDLE = 1_000;

    private Progress progress = Release02.origin("shape", 0);

    private record Read(String split, long records, long lag, long latest) {}

    private long watermarkAfter(long millis, Read... reads) {
        List<Batch.Slice> slices = Stream.of(reads)
                .map(read -> new Batch.Slice(
                        0,
                        new Range(read.split(), 0, read.records(), read.records() + read.lag(), ""),
                        new SplitHistory(0, read.latest())))
                .toList();
        progress = new Progress.Advance(10, IDLE)
                .apply(
                        progress,
                        new Batch(progress.batches(), millis, progress.watermark(), slices, List.of(), false),
                        List.of());
        return progress.watermark();
    }

    @Test
    void theSlowestSplitHoldsItUntilThatIsIdleAndItNeverGoesBack() {
        assertThat(watermarkAfter(1, new Read("fast", 1, 0, 500), new Read("slow", 1, 0, 100)))
                .isEqualTo(90);
        assertThat(watermarkAfter(IDLE, new Read("fast", 1, 0, 600))).isEqualTo(90);
        assertThat(watermarkAfter(IDLE + 1, new Read("fast", 1, 0, 700))).isEqualTo(690);
        assertThat(watermarkAfter(IDLE + 2, new Read("slow", 1, 0, 200))).isEqualTo(690);
    }

    @Test
    void aSplitThatHasUnreadRecordsIsNeverIdle() {
        watermarkAfter(1, new Read("read", 1, 0, 500), new Read("behind", 1, 5, 100));
        assertThat(watermarkAfter(100 * IDLE)).isEqualTo(90);
        assertThat(progress.lag()).isEqualTo(5);
    }

    @Test
    void anEmptySplitIsWaitedForAtFirstAndThenTheForemostCounts() {
        assertThat(watermarkAfter(1, new Read("full", 1, 0, 500), new Read("empty", 0, 0, Progress.NO_TIME)))
                .isEqualTo(Progress.NO_TIME);
        assertThat(watermarkAfter(IDLE + 1)).isEqualTo(490);
    }
}
