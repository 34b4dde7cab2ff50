package io.akkord.execution.value.bytes;

import io.akkord.api.Blob;
import io.akkord.api.internal.scratch.ScratchException;
import io.akkord.execution.value.type.UndecodableException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a {@link ByteWriter} wrote, from an array or, through a window, from a stream. Every length is checked against the bytes
 * that are left, and every element of a container takes at least one byte of its own, so that hostile bytes never lead to a large
 * allocation.
 */
public abstract class ByteReader {

    /** Takes {@code count} elements out of the buffer, the first of which is number {@code from}. */
    public interface Piece {
        void copy(ByteBuffer elements, int from, int count);
    }

    private static final int WINDOW = 64 * 1024;

    private final @Nullable InputStream stream;
    private final Map<Long, Blob> leftOut;
    private final byte[] bytes;
    private int at;
    private int end;
    /** Bytes that the stream still has. */
    private long rest;
    /** Bytes that have left the window. */
    private long before;

    private long elementsLeft;

    protected ByteReader(byte[] bytes, int from, int end) {
        this.bytes = bytes;
        this.at = from;
        this.end = end;
        this.elementsLeft = (long) end - from;
        this.stream = null;
        this.leftOut = Map.of();
    }

    /**
     * Reads {@code length} bytes of a stream, which are believed to come. Its failures are unchecked.
     *
     * @param leftOut the blobs whose bytes the stream lacks, by their positions
     */
    protected ByteReader(InputStream stream, long length, Map<Long, Blob> leftOut) {
        this.bytes = new byte[(int) Math.min(length, WINDOW)];
        this.stream = stream;
        this.rest = length;
        this.elementsLeft = length;
        this.leftOut = leftOut;
    }

    /** Bytes that it has not taken from its stream. */
    public long unread() {
        return rest;
    }

    public boolean atEnd() {
        return left() == 0;
    }

    private long left() {
        return end - at + rest;
    }

    public UndecodableException damaged(String reason) {
        return new UndecodableException(
                "damaged value, at byte " + (before + at) + " before " + (before + end + rest) + ": " + reason);
    }

    public int oneByte() {
        need(1);
        return bytes[at++];
    }

    public long unsigned() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int next = oneByte();
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw damaged("a number has more than ten bytes");
    }

    public long signed() {
        long value = unsigned();
        return (value >>> 1) ^ -(value & 1);
    }

    /** A signed number within a range. */
    public long signed(long least, long most) {
        long value = signed();
        if (value < least || value > most) {
            throw damaged("the number " + value + " is not from " + least + " to " + most);
        }
        return value;
    }

    public int signedInt() {
        return (int) signed(Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    public int fixedInt() {
        need(4);
        int value = 0;
        for (int shift = 0; shift < 32; shift += 8) {
            value |= (bytes[at++] & 0xFF) << shift;
        }
        return value;
    }

    public long fixedLong() {
        need(8);
        long value = 0;
        for (int shift = 0; shift < 64; shift += 8) {
            value |= (long) (bytes[at++] & 0xFF) << shift;
        }
        return value;
    }

    /** Has at least so many bytes in the window, at most {@link #WINDOW}. */
    private void need(int count) {
        if (count <= end - at) {
            return;
        }
        if (count > left()) {
            throw damaged("it ends early");
        }
        System.arraycopy(bytes, at, bytes, 0, end - at);
        before += at;
        end -= at;
        at = 0;
        while (end < count) {
            end += read(bytes, end, bytes.length - end);
        }
    }

    private int read(byte[] to, int from, int most) {
        try {
            int read = Objects.requireNonNull(stream).read(to, from, (int) Math.min(most, rest));
            if (read < 0) {
                throw new EOFException("the stream ended " + rest + " bytes early");
            }
            rest -= read;
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The next bytes, straight into an array of their own. */
    private byte[] take(int length) {
        if (length <= end - at) {
            at += length;
            return Arrays.copyOfRange(bytes, at - length, at);
        }
        byte[] taken = new byte[length];
        int size = end - at;
        System.arraycopy(bytes, at, taken, 0, size);
        before += length - size;
        at = end;
        while (size < length) {
            size += read(taken, size, length - size);
        }
        return taken;
    }

    /** The number of elements that follow, of {@code width} bytes each. */
    public int length(int width) {
        long length = checked(unsigned(), width);
        if (length > Integer.MAX_VALUE) {
            throw damaged("a length of " + length + " is more than an array can have");
        }
        return (int) length;
    }

    private long checked(long length, int width) {
        if (length < 0 || length > left() / width) {
            throw damaged("a length of " + length + " is more than the bytes that are left");
        }
        return length;
    }

    /** The number of values that follow; all containers of one value together have no more elements than bytes. */
    public int count() {
        int count = length(1);
        elementsLeft -= count;
        if (elementsLeft < 0) {
            throw damaged("there are more elements than bytes");
        }
        return count;
    }

    /** The next {@code length} elements of {@code width} bytes each, little-endian, in pieces. */
    public void elements(int length, int width, Piece piece) {
        for (int from = 0; from < length; ) {
            need(width);
            int count = Math.min(length - from, (end - at) / width);
            ByteBuffer elements =
                    ByteBuffer.wrap(bytes, at, count * width).slice().order(ByteOrder.LITTLE_ENDIAN);
            piece.copy(elements, from, count);
            at += count * width;
            from += count;
        }
    }

    public byte[] bytes() {
        return take(length(1));
    }

    /** Of an array it stays in memory: literals and what lambdas have captured outlive the task that decodes them. */
    public Blob blob() {
        long size = unsigned();
        Blob known = leftOut.get(before + at);
        if (known != null) {
            return known;
        }
        long length = checked(size, 1);
        if (stream == null) {
            return Blob.of(take((int) length));
        }
        int inWindow = (int) Math.min(length, end - at);
        InputStream all = new SequenceInputStream(new ByteArrayInputStream(bytes, at, inWindow), stream);
        at += inWindow;
        before += length - inWindow;
        rest -= length - inWindow;
        try {
            return Blob.read(all, length);
        } catch (ScratchException e) {
            // As a broken stream it would have a good result made again, without end.
            throw UndecodableException.permanent(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String text() {
        return text(length(1));
    }

    protected String text(int length) {
        if (length > end - at) {
            return new String(take(length), StandardCharsets.UTF_8);
        }
        at += length;
        return new String(bytes, at - length, length, StandardCharsets.UTF_8);
    }
}
