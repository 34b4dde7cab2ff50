package io.akkord.stream.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MarksTest {

    @Test
    void aYearNeedsFewMarksAndNoneIsMuchFurtherBackThanItHasToBe() {
        long seconds = Duration.ofDays(365).toSeconds();
        RewindPoints marks = RewindPoints.NONE.with(new RewindPoints.Mark(0, SplitHistory.NONE));
        for (long second = 1; second <= seconds; second += 60) {
            marks = marks.with(new RewindPoints.Mark(second, new SplitHistory(second, second * 1_000)));
        }

        assertThat(marks.marks()).hasSizeLessThan(64);
        for (long ago = 600; ago < seconds / 3; ago *= 2) {
            assertThat(seconds - marks.before((seconds - ago) * 1_000).offset()).isBetween(ago, 2 * ago);
        }
        assertThat(marks.before(0).offset()).isZero();
    }
}
