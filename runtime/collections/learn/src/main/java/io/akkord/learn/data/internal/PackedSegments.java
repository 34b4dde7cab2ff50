package io.akkord.learn.data.internal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The segments of a partition in a few bytes each, because datasets count towards the limited size of what a task returns. Numbers take
 * seven bits a byte.
 *
 * @param hasKeys whether the first and last keys are kept, which only a gap needs; otherwise they read as 0
 */
public record PackedSegments(int strata, boolean hasKeys, byte[] bytes) {

    private static final int BITS = 7;
    private static final int MORE = 1 << BITS;

    static PackedSegments of(int strata, boolean hasKeys, List<Segment> all) {
        ByteBuffer out = ByteBuffer.allocate(all.size() * (strata + 3) * Long.BYTES);
        for (Segment segment : all) {
            put(out, segment.index());
            if (hasKeys) {
                out.putDouble(segment.first()).putDouble(segment.last());
            }
            segment.rows().forEach(count -> put(out, count));
        }
        return new PackedSegments(strata, hasKeys, Arrays.copyOf(out.array(), out.position()));
    }

    PackedSegments with(List<Segment> others) {
        return of(strata, hasKeys, others);
    }

    List<Segment> unpacked() {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        List<Segment> all = new ArrayList<>();
        while (in.hasRemaining()) {
            all.add(new Segment(
                    get(in),
                    hasKeys ? in.getDouble() : 0,
                    hasKeys ? in.getDouble() : 0,
                    IntStream.range(0, strata).mapToObj(stratum -> get(in)).toList()));
        }
        return all;
    }

    private static void put(ByteBuffer out, int number) {
        int rest = number;
        for (; rest >= MORE; rest >>>= BITS) {
            out.put((byte) (rest | MORE));
        }
        out.put((byte) rest);
    }

    private static int get(ByteBuffer in) {
        int low = in.get();
        return low >= 0 ? low : (low & (MORE - 1)) | (get(in) << BITS);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PackedSegments that
                && strata == that.strata
                && hasKeys == that.hasKeys
                && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
