package io.akkord.execution.transfer;

import io.akkord.core.graph.PartColumn;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedSource;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Parts on a connection. A request has their count and indexes, and its response has the length and the bytes of each. A batch
 * has the number of its results, and then the task and such a request for each; it gets one response for each result. Numbers
 * have four bytes. A length that does not fit is written as -1 and eight more bytes.
 */
final class PartsWire {

    /** Bounds the memory that the server needs for a request. */
    private static final int MOST_PARTS_IN_BATCH = 1 << 16;

    private static final int LONG_LENGTH = -1;

    private PartsWire() {}

    /** The position behind the last result that fits into a batch. */
    static int endOfBatch(PartsRequest request, int from) {
        int end = from + 1;
        int parts = request.parts()[from].length;
        while (end < request.tasks().length && parts + request.parts()[end].length <= MOST_PARTS_IN_BATCH) {
            parts += request.parts()[end++].length;
        }
        return end;
    }

    static void writeBatch(DataOutputStream out, PartsRequest request, int from, int end) throws IOException {
        Wire.write(out, new Wire.Head(Wire.BATCH, request.graph()));
        out.writeInt(end - from);
        for (int i = from; i < end; i++) {
            out.writeInt(request.tasks()[i]);
            writeIndexes(out, request.parts()[i]);
        }
    }

    static List<Wire.Request> readBatch(String graph, DataInputStream in) throws IOException {
        int count = in.readInt();
        List<Wire.Request> requests = new ArrayList<>();
        int parts = 0;
        while (requests.size() < count && parts <= MOST_PARTS_IN_BATCH) {
            Wire.Request request = new Wire.Request(graph, in.readInt(), readIndexes(in));
            parts += request.parts().length;
            requests.add(request);
        }
        if (count < 1 || parts > MOST_PARTS_IN_BATCH) {
            throw new ProtocolException("a batch of " + count + " results with at least " + parts + " parts");
        }
        return requests;
    }

    static void writeIndexes(DataOutputStream out, int[] parts) throws IOException {
        ByteBuffer numbers = ByteBuffer.allocate(Integer.BYTES * (1 + parts.length));
        numbers.putInt(parts.length);
        for (int part : parts) {
            numbers.putInt(part);
        }
        out.write(numbers.array());
    }

    /** They ascend, so that no response is much larger than its result. */
    static int[] readIndexes(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count < 1 || count > PartColumn.MOST_FETCHED) {
            throw new ProtocolException("a request for " + count + " parts");
        }
        int[] parts = new int[count];
        ByteBuffer numbers = Wire.read(in, Integer.BYTES * count);
        for (int i = 0; i < count; i++) {
            parts[i] = numbers.getInt();
            if (parts[i] <= (i == 0 ? -1 : parts[i - 1])) {
                throw new ProtocolException("a request whose parts do not ascend from 0: " + parts[i]);
            }
        }
        return parts;
    }

    static EncodedValue body(List<EncodedValue> parts) {
        long size = sizeOf(parts);
        return new EncodedValue(size, stream -> {
            CRC32C crc = new CRC32C();
            OutputStream out = new CheckedOutputStream(stream, crc);
            boolean isIntact = true;
            for (EncodedValue part : parts) {
                ByteBuffer length = ByteBuffer.allocate(bytesOfLength(part.size()));
                if (part.size() > Integer.MAX_VALUE) {
                    length.putInt(LONG_LENGTH).putLong(part.size());
                } else {
                    length.putInt((int) part.size());
                }
                out.write(length.array());
                try {
                    part.content().writeTo(out);
                } catch (EncodedSource.ChecksumException e) {
                    isIntact = false;
                }
            }
            // A wrong checksum reports the damage. Ending the connection would make this server seem unreachable.
            int sent = (int) crc.getValue();
            return new ValueCodec.Digest(isIntact ? sent : ~sent, size);
        });
    }

    private static long sizeOf(List<EncodedValue> parts) {
        long size = 0;
        for (EncodedValue part : parts) {
            size += bytesOfLength(part.size()) + part.size();
        }
        return size;
    }

    private static int bytesOfLength(long length) {
        return length > Integer.MAX_VALUE ? Integer.BYTES + Long.BYTES : Integer.BYTES;
    }

    static <T> Intake<List<T>> intake(int count, Intake<T> each) {
        return (body, length) -> {
            List<T> parts = new ArrayList<>(count);
            long left = length - (long) count * Integer.BYTES;
            while (parts.size() < count) {
                long size = Wire.read(body, Integer.BYTES).getInt();
                if (size == LONG_LENGTH) {
                    size = Wire.read(body, Long.BYTES).getLong();
                    left -= Long.BYTES;
                    if (size <= Integer.MAX_VALUE) {
                        throw new ProtocolException("a part of only " + size + " bytes with a long length");
                    }
                }
                if (size < 1 || size > left) {
                    throw new ProtocolException("a part of " + size + " bytes where " + left + " are left");
                }
                left -= size;
                parts.add(each.take(body, size));
            }
            if (left > 0) {
                throw new ProtocolException(left + " bytes behind the " + count + " parts that were requested");
            }
            return parts;
        };
    }
}
