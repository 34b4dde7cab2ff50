package io.akkord.execution.transfer;

import io.akkord.core.graph.PartColumn;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Parts on a connection. A request has their count and indexes; its response each one's length and bytes. Numbers have four bytes. */
final class PartsWire {

    private PartsWire() {}

    static void writeIndexes(DataOutputStream out, int[] parts) throws IOException {
        out.writeInt(parts.length);
        for (int part : parts) {
            out.writeInt(part);
        }
    }

    /** They ascend, so that no response is much larger than its result. */
    static int[] readIndexes(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count < 1 || count > PartColumn.MOST_FETCHED) {
            throw new ProtocolException("a request for " + count + " parts");
        }
        int[] parts = new int[count];
        for (int i = 0; i < count; i++) {
            parts[i] = in.readInt();
            if (parts[i] <= (i == 0 ? -1 : parts[i - 1])) {
                throw new ProtocolException("a request whose parts do not ascend from 0: " + parts[i]);
            }
        }
        return parts;
    }

    static EncodedValue body(List<EncodedValue> parts) {
        long size =
                parts.stream().mapToLong(part -> Integer.BYTES + part.size()).sum();
        return new EncodedValue(size, stream -> {
            CRC32C crc = new CRC32C();
            DataOutputStream out = new DataOutputStream(new CheckedOutputStream(stream, crc));
            for (EncodedValue part : parts) {
                out.writeInt((int) part.size());
                part.content().writeTo(out);
            }
            return new ValueCodec.Digest((int) crc.getValue(), size);
        });
    }

    static <T> Intake<List<T>> intake(int count, Intake<T> each) {
        return (body, length) -> {
            DataInputStream in = new DataInputStream(body);
            List<T> parts = new ArrayList<>();
            int left = length - count * Integer.BYTES;
            while (parts.size() < count) {
                int size = in.readInt();
                if (size < 1 || size > left) {
                    throw new ProtocolException("a part of " + size + " bytes where " + left + " are left");
                }
                left -= size;
                parts.add(each.take(in, size));
            }
            return parts;
        };
    }
}
