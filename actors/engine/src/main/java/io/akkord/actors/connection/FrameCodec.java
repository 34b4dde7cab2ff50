package io.akkord.actors.connection;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializers;
import io.akkord.core.protocol.WorkerCommand;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * What stands on a line, all numbers big-endian; a text is its length (2 bytes) and UTF-8. After the handshake comes
 * the magic (4), the sender's address as Akka writes it, the host and the port (4) of its transfer server. Then frames:
 * the path of the receiving actor, the manifest, the length (4) and the bytes that our Jackson serializer makes. No
 * other serializer is used, whatever a peer says.
 */
final class FrameCodec {

    /** Bytes of a frame's content. */
    static final int LARGEST = 1024 * 1024;

    private final Serialization serialization;
    private final int serializer;
    private final OutgoingConnection.Opening opening;

    /**
     * For a node that is in a cluster.
     *
     * @param opening what its lines begin with
     */
    FrameCodec(ActorSystem<?> system, OutgoingConnection.Opening opening) {
        this.opening = opening;
        this.serialization = SerializationExtension.get(system);
        try {
            this.serializer =
                    serialization.serializerFor(WorkerCommand.PeerFrame.class).identifier();
        } catch (NotSerializableException e) {
            throw new IllegalStateException("frames have no serializer: reference.conf of Akkord is not in effect", e);
        }
    }

    static byte[] greeting(int magic, Address own, String host, int port) {
        byte[] address = bytes(own.toString());
        byte[] server = bytes(host);
        return ByteBuffer.allocate(12 + address.length + server.length)
                .putInt(magic)
                .putShort((short) address.length)
                .put(address)
                .putShort((short) server.length)
                .put(server)
                .putInt(port)
                .array();
    }

    OutgoingConnection.Opening opening() {
        return opening;
    }

    ByteBuffer encode(byte[] path, Object frame) {
        byte[] body = serialization.serialize(frame).get();
        byte[] manifest = bytes(Serializers.manifestFor(serialization.findSerializerFor(frame), frame));
        return ByteBuffer.allocate(8 + path.length + manifest.length + body.length)
                .putShort((short) path.length)
                .put(path)
                .putShort((short) manifest.length)
                .put(manifest)
                .putInt(body.length)
                .put(body)
                .flip();
    }

    Object decode(String manifest, byte[] body) throws IOException {
        try {
            return serialization.deserialize(body, serializer, manifest).get();
        } catch (RuntimeException e) {
            throw new IOException("a frame cannot be read: " + e, e);
        }
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readUnsignedShort()), StandardCharsets.UTF_8);
    }
}
