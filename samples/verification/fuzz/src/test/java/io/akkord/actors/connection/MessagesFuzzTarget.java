package io.akkord.actors.connection;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.link.CborMessageCodec;
import io.akkord.actors.link.LinkMessages;
import io.akkord.actors.protocol.Contents;
import io.akkord.actors.protocol.RemoteMessages;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.execution.handshake.SecretHandshake;
import io.akkord.samples.fuzz.FuzzTarget;
import io.akkord.samples.fuzz.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The first byte of an input chooses the messages of one kind of link, or the frames of a direct connection, which hold the messages
 * of Akka's serializer. A message must have no null, and must survive a round trip.
 */
public final class MessagesFuzzTarget implements FuzzTarget {
    private static final byte[] PATH = FrameCodec.bytes("a");

    private record Link<M>(CborMessageCodec<M> codec, List<M> samples) {
        List<byte[]> encoded() {
            return samples.stream().map(codec::encode).toList();
        }

        boolean accepts(byte[] bytes) throws Exception {
            Outcome<M> message = Outcome.of(() -> codec.decode(bytes), IllegalArgumentException.class);
            if (message.isAccepted()) {
                requireSame(message.value(), codec.decode(codec.encode(message.value())));
            }
            return message.isAccepted();
        }
    }

    private final List<Link<?>> links = List.of(
            new Link<>(new CborMessageCodec<>(ToWorker.class), LinkMessages.toWorker()),
            new Link<>(new CborMessageCodec<>(ToSupervisor.class), LinkMessages.toSupervisor()),
            new Link<>(new CborMessageCodec<>(ToPeer.class), LinkMessages.toPeer()));

    /** A local system has no remoting, so the address in a reference is never contacted. */
    private final ActorSystem<Void> system = ActorSystem.create(
            Behaviors.empty(),
            "fuzz",
            ConfigFactory.parseString(
                    "akka { actor.provider = local, daemonic = on, loglevel = OFF, stdout-loglevel = OFF }"));

    private final FrameCodec frames =
            new FrameCodec(system, new OutgoingConnection.Opening(SecretHandshake.ofThisProcess(), new byte[0]));

    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (int i = 0; i < links.size(); i++) {
            for (byte[] message : links.get(i).encoded()) {
                seeds.add(FuzzTarget.variant(i, message));
            }
        }
        ActorRefResolver refs = ActorRefResolver.get(system);
        for (Object message : RemoteMessages.samples(name -> refs.resolveActorRef("akka://fuzz/user/" + name))) {
            seeds.add(FuzzTarget.variant(links.size(), frame(message)));
        }
        return seeds;
    }

    private byte[] frame(Object message) {
        return frames.encode(PATH, message).array();
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        byte[] bytes = Arrays.copyOfRange(input, 1, input.length);
        if (input[0] >= 0 && input[0] < links.size()) {
            return links.get(input[0]).accepts(bytes);
        }
        Outcome<List<Object>> read = Outcome.of(() -> messages(bytes), IOException.class);
        for (Object message : read.isAccepted() ? read.value() : List.of()) {
            requireSame(message, messages(frame(message)).get(0));
        }
        return read.isAccepted() && !read.value().isEmpty();
    }

    private List<Object> messages(byte[] bytes) throws IOException {
        InputStream in = new ByteArrayInputStream(bytes);
        FrameBuffer buffer = new FrameBuffer(frames);
        List<Object> messages = new ArrayList<>();
        while (buffer.fill(in)) {
            for (FrameBuffer.Frame frame = buffer.next(); frame != null; frame = buffer.next()) {
                messages.add(frame.content());
            }
        }
        return messages;
    }

    private static void requireSame(Object message, Object afterRoundTrip) {
        assertThat(Contents.hasNull(message)).as("a message has a null").isFalse();
        assertThat(Contents.of(afterRoundTrip)).isEqualTo(Contents.of(message));
    }

    @Override
    public void close() {
        system.terminate();
    }
}
