package io.akkord.stream.internal.compat;

import io.akkord.stream.internal.IncarnationIds;
import java.util.Map;

/**
 * One incarnation of a stream, which lasts from a start or rewind until the next one.
 *
 * @param mark tells it from all other lives under the stream's name
 * @param shape of its program
 * @param since no result before this time is given
 * @param firstNew by split, the first offset that no earlier life has read
 */
public record Incarnation(String mark, String shape, long since, Map<String, Long> firstNew) {

    public static Incarnation first(String shape) {
        return new Incarnation(IncarnationIds.next(), shape, Progress.NO_TIME, Map.of());
    }

    public long firstNew(Batch.Slice slice) {
        return firstNew.getOrDefault(slice.key(), Long.MIN_VALUE);
    }
}
