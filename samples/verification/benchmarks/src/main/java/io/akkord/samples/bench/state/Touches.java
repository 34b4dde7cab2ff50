package io.akkord.samples.bench.state;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A source that first gives each key once, and then batches of distinct random keys. Its last record has a key of its own, and moves the
 * watermark past all others.
 */
record Touches(int keys, int batches) implements Source {

    static final int PER_BATCH = 1_000;

    private static final int PER_FILLING_BATCH = 100_000;
    private static final String SPLIT = "all";

    record Touch(String key, Instant time) {

        static Touch decode(byte[] bytes) {
            ByteBuffer fields = ByteBuffer.wrap(bytes);
            return new Touch(keyName(fields.getInt()), Instant.ofEpochMilli(fields.getLong()));
        }
    }

    static String keyName(int key) {
        return "user-" + key;
    }

    int[] keysOf(long batch) {
        return new SplittableRandom(batch)
                .ints(0, keys)
                .distinct()
                .limit(PER_BATCH)
                .toArray();
    }

    @Override
    public String name() {
        return "touches";
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) {
        Range before = last.get(SPLIT);
        long from = before == null ? 0 : before.to();
        long end = keys + (long) batches * PER_BATCH + 1;
        long to = from < keys ? Math.min(keys, from + PER_FILLING_BATCH) : Math.min(end, from + PER_BATCH);
        return List.of(new Range(SPLIT, from, to, end, ""));
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        long batch = (range.from() - keys) / PER_BATCH;
        int[] touched = batch < batches ? keysOf(batch) : new int[] {keys};
        for (long offset = range.from(); offset < range.to(); offset++) {
            int key = offset < keys ? (int) offset : touched[(int) (offset - range.from())];
            each.accept(
                    offset,
                    ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                            .putInt(key)
                            .putLong(offset)
                            .array());
        }
    }
}
