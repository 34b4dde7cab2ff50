package io.akkord.execution.value.bytes;

import io.akkord.api.Blob;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Appends the primitive pieces of an encoded value. Either the bytes are kept, up to a limit above which {@link TooLarge} ends the
 * encoding, or they are drained in pieces and never held together.
 */
public abstract class ByteWriter implements ByteSink {
    /** Copies {@code count} elements from {@code from} into the buffer. */
    public interface Piece {
        void copy(ByteBuffer to, int from, int count);
    }

    /** The value has more bytes than the limit; thrown without a stack trace. */
    public static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private TooLarge() {
            super("more bytes than the limit", null, false, false);
        }
    }

    private static final int MAX_ARRAY = Integer.MAX_VALUE - 8;
    private static final int SLACK = 64;
    private static final int LONGEST_TEXT_IN_PLACE = 48;
    private static final int DRAINED_PIECE = 64 * 1024;
    /** Few enough to be still in the processor's cache when the drain comes to them a second time. */
    private static final int PIECE_IN_PLACE = 128 * 1024;

    private final @Nullable ByteSink drain;
    private int limit;
    private byte[] bytes = new byte[64];
    private int size;
    private @Nullable List<Outline.Gap> gaps;

    protected ByteWriter(int limit) {
        this.limit = Math.min(limit, MAX_ARRAY - SLACK);
        this.drain = null;
    }

    protected ByteWriter(ByteSink drain) {
        this.limit = DRAINED_PIECE;
        this.drain = drain;
    }

    public byte[] toBytes() {
        return gaps == null ? kept() : toOutline().toBytes();
    }

    public Outline toOutline() {
        return new Outline(kept(), gaps == null ? List.of() : gaps);
    }

    private byte[] kept() {
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }

    public void finish() {
        flush();
    }

    private void flush() {
        if (drain != null && size > 0) {
            drain.take(bytes, 0, size);
            size = 0;
        }
    }

    /** Makes room for {@code more} bytes, at most 64. */
    private void reserve(int more) {
        if (more > bytes.length - size) {
            if (drain != null && bytes.length >= DRAINED_PIECE) {
                flush();
            } else {
                grow((long) size + more);
            }
        }
    }

    /** Says that {@code more} bytes follow, so that the end is known early and the buffer grows once. */
    private void expect(long more) {
        if (size + more > bytes.length && (drain == null || bytes.length < DRAINED_PIECE)) {
            grow(drain == null ? size + more : Math.min(size + more, DRAINED_PIECE));
        }
    }

    /** What is reserved may be a little more than what is written, so this is lenient and {@link #overLimit} exact. */
    private void grow(long needed) {
        long most = (long) limit + SLACK;
        if (needed > most) {
            throw new TooLarge();
        }
        bytes = Arrays.copyOf(bytes, (int) Math.max(needed, Math.min(2L * bytes.length, most)));
    }

    /** Whether more bytes were written than the limit allows. */
    public boolean overLimit() {
        return size > limit;
    }

    public void requireWithinLimit() {
        if (overLimit()) {
            throw new TooLarge();
        }
    }

    /** Whether it hands its bytes on, and so has no limit. */
    public boolean isDraining() {
        return drain != null;
    }

    /** The bytes that a writer which keeps them may still take. */
    public int room() {
        return limit - size;
    }

    public void oneByte(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    public void unsigned(long value) {
        reserve(10);
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
    }

    public void signed(long value) {
        unsigned((value << 1) ^ (value >> 63));
    }

    /** Says early that so many values follow, each of at least one byte. */
    public void expectValues(int count) {
        expect(count);
    }

    /** The number of values that follow. */
    public void count(int value) {
        expect(value);
        unsigned(value);
    }

    public void fixedInt(int value) {
        reserve(4);
        for (int shift = 0; shift < 32; shift += 8) {
            bytes[size++] = (byte) (value >>> shift);
        }
    }

    public void fixedLong(long value) {
        reserve(8);
        for (int shift = 0; shift < 64; shift += 8) {
            bytes[size++] = (byte) (value >>> shift);
        }
    }

    /** Bytes without their length. */
    public void raw(byte[] values) {
        take(values, 0, values.length);
    }

    @Override
    public void take(byte[] values, int start, int length) {
        if (length <= bytes.length - size) {
            System.arraycopy(values, start, bytes, size, length);
            size += length;
            return;
        }
        if (drain == null || length < DRAINED_PIECE) {
            elements(length, 1, (to, from, count) -> to.put(values, start + from, count));
            return;
        }
        flush();
        for (long from = 0; from < length; from += PIECE_IN_PLACE) {
            drain.take(values, start + (int) from, (int) Math.min(PIECE_IN_PLACE, length - from));
        }
    }

    /** Length and bytes. */
    public void blob(Blob blob) {
        unsigned(blob.size());
        take(blob);
    }

    /** A large one is not read here; it counts against the limit all the same. */
    @Override
    public void take(Blob blob) {
        if (blob.size() <= Blob.SMALL_BYTES) {
            ByteSink.super.take(blob);
        } else if (drain != null) {
            flush();
            drain.take(blob);
        } else if (blob.size() > limit - size) {
            throw new TooLarge();
        } else {
            limit -= (int) blob.size();
            gaps = gaps == null ? new ArrayList<>() : gaps;
            gaps.add(new Outline.Gap(size, blob));
        }
    }

    /** Elements of {@code width} bytes each, little-endian, without their number. */
    public void elements(int length, int width, Piece piece) {
        expect((long) length * width);
        int from = 0;
        while (from < length) {
            if (bytes.length - size < width) {
                flush();
            }
            int count = Math.min(length - from, (bytes.length - size) / width);
            ByteBuffer to = ByteBuffer.wrap(bytes, size, count * width).slice().order(ByteOrder.LITTLE_ENDIAN);
            piece.copy(to, from, count);
            size += count * width;
            from += count;
        }
    }

    /** Length in bytes and UTF-8. The text has no lone surrogates. */
    public void text(String value) {
        if (value.length() <= LONGEST_TEXT_IN_PLACE && asciiInPlace(value)) {
            return;
        }
        expect(value.length());
        byte[] encoded = value.getBytes(java.nio.charset.StandardCharsets.UTF_8);
        unsigned(encoded.length);
        raw(encoded);
    }

    private boolean asciiInPlace(String value) {
        int length = value.length();
        reserve(length + 1);
        bytes[size] = (byte) length;
        for (int i = 0; i < length; i++) {
            char c = value.charAt(i);
            if (c >= 0x80) {
                return false;
            }
            bytes[size + 1 + i] = (byte) c;
        }
        size += length + 1;
        return true;
    }
}
