package io.akkord.execution.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.execution.value.encoded.EncodedValue;
import io.akkord.samples.fuzz.FuzzTarget;
import io.akkord.samples.fuzz.Outcome;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UTFDataFormatException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * An input is a request, or a response with a whole result or with parts. The target corrects the checksum of a response. What
 * is accepted must have been read completely, so that writing it again gives as many bytes.
 */
public final class TransferFuzzTarget implements FuzzTarget {
    private static final int REQUEST = 0;
    private static final int WHOLE = 1;
    private static final int VARIANTS = 5;
    private static final int BODY_AT = 1 + Long.BYTES;

    private interface Frame {
        void writeTo(DataOutputStream out) throws IOException;
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        EncodedValue value = EncodedValue.of(new byte[] {1, 2, 3});
        Frame parts = out -> Wire.write(out, new Wire.Response(Wire.FOUND, PartsWire.body(List.of(value, value))));
        return List.of(
                seed(REQUEST, out -> Wire.write(out, new Wire.Request("graph", 7))),
                seed(REQUEST, out -> Wire.write(out, new Wire.Request("graph", 7, 0, 3))),
                seed(REQUEST, batch(List.of(new Wire.Request("graph", 1, 0), new Wire.Request("graph", 2, 1, 2)))),
                seed(REQUEST, relayable(new Wire.Request("graph", 7), new Relay("worker", "127.0.0.1", 1))),
                seed(WHOLE, out -> Wire.write(out, new Wire.Response(Wire.FOUND, value))),
                seed(WHOLE, out -> Wire.write(out, Wire.failure("the disk is full"))),
                seed(WHOLE + 2, parts));
    }

    private static byte[] seed(int variant, Frame frame) throws IOException {
        return FuzzTarget.variant(variant, bytesOf(frame));
    }

    private static byte[] bytesOf(Frame frame) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        frame.writeTo(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        int variant = Math.floorMod(input[0], VARIANTS);
        byte[] frame = Arrays.copyOfRange(input, 1, input.length);
        if (variant != REQUEST) {
            correctChecksum(frame);
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(frame));
        Outcome<Frame> read =
                Outcome.of(() -> read(variant, in), ProtocolException.class, UTFDataFormatException.class);
        if (read.isAccepted() && read.value() != null) {
            assertThat(bytesOf(read.value())).hasSize(frame.length - in.available());
        }
        return read.isAccepted();
    }

    private static void correctChecksum(byte[] response) {
        long length = response.length < BODY_AT ? -1 : ByteBuffer.wrap(response).getLong(1);
        if (length >= 0 && length <= response.length - BODY_AT - Integer.BYTES) {
            CRC32C crc = new CRC32C();
            crc.update(response, BODY_AT, (int) length);
            ByteBuffer.wrap(response).putInt(BODY_AT + (int) length, (int) crc.getValue());
        }
    }

    /** Returns null for a frame with a text that need not keep its bytes. */
    private static Frame read(int variant, DataInputStream in) throws IOException {
        try {
            return variant == REQUEST ? request(in) : response(variant - WHOLE, in);
        } catch (EOFException e) {
            throw new ProtocolException("the connection ended");
        }
    }

    private static Frame request(DataInputStream in) throws IOException {
        Wire.Head head = Wire.readHead(in.readInt(), in);
        List<Wire.Request> requests = Wire.readRequests(head, in);
        if (head.kind() == Wire.RELAYABLE) {
            Relay.readFrom(in);
            return null;
        }
        if (head.graph().indexOf(0xFFFD) >= 0) {
            return null;
        }
        return head.kind() == Wire.BATCH ? batch(requests) : out -> Wire.write(out, requests.get(0));
    }

    private static Frame batch(List<Wire.Request> requests) {
        PartsRequest batch = new PartsRequest(
                requests.get(0).graph(),
                requests.stream().mapToInt(Wire.Request::task).toArray(),
                requests.stream().map(Wire.Request::parts).toArray(int[][]::new));
        return out -> PartsWire.writeBatch(out, batch, 0, requests.size());
    }

    private static Frame relayable(Wire.Request request, Relay receiver) {
        return out -> {
            Wire.write(out, new Wire.Head(Wire.RELAYABLE, request.graph()));
            out.writeInt(request.task());
            receiver.writeTo(out);
        };
    }

    private static Frame response(int parts, DataInputStream in) throws IOException {
        Intake<EncodedValue> intake = parts == 0
                ? TransferFuzzTarget::take
                : (body, length) -> PartsWire.body(
                        PartsWire.intake(parts, TransferFuzzTarget::take).take(body, length));
        Wire.Answer<EncodedValue> answer = Wire.readResponse(in.readUnsignedByte(), in, intake);
        return answer.value() == null ? null : out -> Wire.write(out, new Wire.Response(Wire.FOUND, answer.value()));
    }

    /** A worker believes the length that an admitted peer announces, so allocating that much would be no finding. */
    private static EncodedValue take(InputStream body, long length) throws IOException {
        return EncodedValue.of(body.readNBytes((int) Math.min(length, Integer.MAX_VALUE)));
    }
}
