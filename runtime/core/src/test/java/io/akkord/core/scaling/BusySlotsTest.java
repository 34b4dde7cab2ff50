package io.akkord.core.scaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BusySlotsTest {

    private static final long MILLI = 1_000_000;

    private final BusySlots busy = new BusySlots();

    @Test
    void shortTasksWithoutAQueueAskForTheWorkersThatTheyKeepBusy() {
        for (long now = -20_000; now <= 0; now += 400) {
            busy.ended(LongStream.of(672 * MILLI), now * MILLI);
        }

        double mean = busy.mean(LongStream.empty(), 0);
        assertThat(mean).isCloseTo(1.68, within(0.05));
        assertThat(DesiredWorkers.of(DesiredWorkers.slots(List.of(), mean, DesiredWorkers.USUAL_TARGET), 1))
                .isEqualTo(2);
        assertThat(busy.mean(LongStream.empty(), 10_000 * MILLI)).isZero();
    }

    @Test
    void aLongTaskCountsAsOneSlotBeforeAndAfterItsEnd() {
        long end = 60_500 * MILLI;
        assertThat(busy.mean(LongStream.of(0), end)).isEqualTo(1);

        busy.ended(LongStream.of(end), end);
        assertThat(busy.mean(LongStream.of(end), end + 3_000 * MILLI)).isEqualTo(1);
    }
}
