package io.akkord.legacy.stream;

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

    public long firstNew(Batch.Slice slice) {
        return firstNew.getOrDefault(slice.key(), Long.MIN_VALUE);
    }
}
