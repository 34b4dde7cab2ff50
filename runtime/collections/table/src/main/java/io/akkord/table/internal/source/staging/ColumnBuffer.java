package io.akkord.table.internal.source.staging;

import io.akkord.api.internal.UnicodeText;
import io.akkord.api.internal.bytes.PackedWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.BitSet;

/** The values of a column in one row group, as the bytes of a page in the plain encoding. */
public final class ColumnBuffer {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private final BitSet nulls = new BitSet();
    private byte[] bytes = new byte[64];
    private int size;
    private int count;
    private int markedSize;
    private int markedCount;

    public void addNull() {
        nulls.set(count++);
    }

    public void addInt(int value) {
        int at = add(Integer.BYTES);
        INTS.set(bytes, at, value);
    }

    public void addLong(long value) {
        int at = add(Long.BYTES);
        LONGS.set(bytes, at, value);
    }

    public void addDouble(double value) {
        addLong(Double.doubleToRawLongBits(value));
    }

    public void addBytes(byte[] value, int from, int to) {
        int at = add(Integer.BYTES + to - from);
        INTS.set(bytes, at, to - from);
        System.arraycopy(value, from, bytes, at + Integer.BYTES, to - from);
    }

    public void addBytes(byte[] value) {
        addBytes(value, 0, value.length);
    }

    public void addText(String value) {
        addBytes(UnicodeText.toUtf8("the string", value));
    }

    public void clear() {
        nulls.clear();
        size = 0;
        count = 0;
    }

    /** Remembers the present end for {@link #reset}. */
    public void mark() {
        markedSize = size;
        markedCount = count;
    }

    /** Removes the values that were added since {@link #mark}. */
    public void reset() {
        nulls.clear(markedCount, count);
        size = markedSize;
        count = markedCount;
    }

    int size() {
        return size;
    }

    int count() {
        return count;
    }

    ByteBuffer values() {
        return ByteBuffer.wrap(bytes, 0, size);
    }

    /** Which rows have a value: after the length, one run of ones, or else a bit for each. */
    ByteBuffer definitionLevels() {
        PackedWriter levels = new PackedWriter().fixedInt(0);
        if (nulls.isEmpty()) {
            levels.unsigned(2L * count).oneByte(1);
        } else {
            byte[] bits = Arrays.copyOf(nulls.toByteArray(), (count + 7) / 8);
            levels.unsigned(2L * bits.length + 1);
            for (byte eight : bits) {
                levels.oneByte(~eight);
            }
        }
        return ByteBuffer.wrap(levels.toBytes())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(0, levels.size() - Integer.BYTES);
    }

    private int add(int length) {
        if (size + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + length));
        }
        count++;
        size += length;
        return size - length;
    }
}
