package io.akkord.execution.value.bytes;

import io.akkord.api.Blob;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * An encoded value that refers to its large blobs instead of holding their bytes.
 *
 * @param bytes all others
 * @param gaps in their order
 */
public record Outline(byte[] bytes, List<Gap> gaps) {
    /** The bytes of the blob belong before the one at this index. */
    public record Gap(int at, Blob blob) {}

    int size() {
        long size = bytes.length;
        for (Gap gap : gaps) {
            size += gap.blob().size();
        }
        return Math.toIntExact(size);
    }

    /** Returns the same bytes behind one more. */
    public Outline behind(int first) {
        byte[] marked = ByteBuffer.allocate(1 + bytes.length)
                .put((byte) first)
                .put(bytes)
                .array();
        return new Outline(
                marked,
                gaps.stream().map(gap -> new Gap(gap.at() + 1, gap.blob())).toList());
    }

    public <D extends ByteSink> D drainTo(D drain) {
        int from = 0;
        for (Gap gap : gaps) {
            drain.take(bytes, from, gap.at() - from);
            drain.take(gap.blob());
            from = gap.at();
        }
        drain.take(bytes, from, bytes.length - from);
        return drain;
    }

    /** With the gaps filled. */
    byte[] toBytes() {
        ByteBuffer whole = ByteBuffer.allocate(size());
        this.<ByteSink>drainTo(whole::put);
        return whole.array();
    }
}
