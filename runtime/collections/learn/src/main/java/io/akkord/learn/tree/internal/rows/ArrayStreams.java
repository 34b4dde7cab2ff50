package io.akkord.learn.tree.internal.rows;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Writes and reads arrays with their length in front, through one buffer. It is used by one thread. */
final class ArrayStreams {

    private ByteBuffer buffer = ByteBuffer.allocate(0);

    void write(OutputStream out, double[] values, int from, int to) throws IOException {
        room(Integer.BYTES + (to - from) * Double.BYTES)
                .putInt(to - from)
                .asDoubleBuffer()
                .put(values, from, to - from);
        out.write(buffer.array(), 0, buffer.limit());
    }

    void write(OutputStream out, int[] values, int from, int to) throws IOException {
        room((1 + to - from) * Integer.BYTES).putInt(to - from).asIntBuffer().put(values, from, to - from);
        out.write(buffer.array(), 0, buffer.limit());
    }

    double[] readDoubles(InputStream in) throws IOException {
        double[] values = new double[read(in, Integer.BYTES).getInt()];
        read(in, values.length * Double.BYTES).asDoubleBuffer().get(values);
        return values;
    }

    int[] readInts(InputStream in) throws IOException {
        int[] values = new int[read(in, Integer.BYTES).getInt()];
        read(in, values.length * Integer.BYTES).asIntBuffer().get(values);
        return values;
    }

    private ByteBuffer read(InputStream in, int bytes) throws IOException {
        if (in.readNBytes(room(bytes).array(), 0, bytes) < bytes) {
            throw new EOFException("a temporary file with training rows is truncated");
        }
        return buffer;
    }

    private ByteBuffer room(int bytes) {
        if (buffer.capacity() < bytes) {
            buffer = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        }
        return buffer.clear().limit(bytes);
    }
}
