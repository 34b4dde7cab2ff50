package io.akkord.stream.internal.state;

import io.akkord.stream.internal.store.StateVersion;
import io.akkord.stream.internal.time.Watermark;
import java.util.Optional;

/**
 * A version of a partition, with what decides whether a batch without records has to open it.
 *
 * @param firstTimer no timer is earlier. It is {@link Watermark#END} if there is none
 * @param firstBuffered the same for the records that wait for the watermark
 * @param held the number of these records, as far as they were counted
 * @param firstClockTimer no processing-time timer is earlier
 */
public record Partition(
        StateVersion version, long firstTimer, long firstBuffered, long held, Optional<Long> firstClockTimer) {

    public static final Partition EMPTY =
            new Partition(StateVersion.EMPTY, Watermark.END, Watermark.END, 0, Optional.empty());

    /** There is work once the watermark has passed this time. */
    public long due() {
        return Math.min(firstTimer, firstBuffered);
    }
}
