package io.akkord.actors.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.execution.handshake.SecretHandshake;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FrameBufferTest {

    private static final int SEEDS = 50;

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<WorkerCommand> actor = kit.createTestProbe();
    private final FrameCodec codec =
            new FrameCodec(kit.system(), new OutgoingConnection.Opening(SecretHandshake.ofThisProcess(), new byte[0]));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void framesAreTheSameHoweverTheirBytesCome() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Integer> sent = new ArrayList<>();
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            for (int i = random.nextInt(20); i >= 0; i--) {
                int size = random.nextInt(random.nextBoolean() ? 100 : 200_000);
                sent.add(size);
                line.writeBytes(codec.encode(FrameCodec.bytes("actor " + size), frame(size))
                        .array());
            }
            assertThat(read(new Pieces(line.toByteArray(), random)))
                    .as("seed %d", seed)
                    .isEqualTo(sent);
        }
    }

    /** Sizes of what the frames carry. */
    private List<Integer> read(InputStream in) throws IOException {
        FrameBuffer buffer = new FrameBuffer(codec);
        List<Integer> sizes = new ArrayList<>();
        while (buffer.fill(in)) {
            for (FrameBuffer.Frame frame = buffer.next(); frame != null; frame = buffer.next()) {
                int size = ((WorkerCommand.PeerFrame) frame.content()).body().length;
                assertThat(frame.path()).isEqualTo("actor " + size);
                sizes.add(size);
            }
        }
        return sizes;
    }

    private WorkerCommand frame(int size) {
        return new WorkerCommand.PeerFrame("w", 1, 1, ActorRecipient.of(actor.ref()), 1, false, new byte[size], 0);
    }

    /** Gives a few bytes or many at a time. */
    private static final class Pieces extends ByteArrayInputStream {
        private final Random random;

        Pieces(byte[] bytes, Random random) {
            super(bytes);
            this.random = random;
        }

        @Override
        public synchronized int read(byte[] to, int offset, int length) {
            int piece = 1 + random.nextInt(random.nextBoolean() ? 10 : 100_000);
            return super.read(to, offset, Math.min(piece, length));
        }
    }

    @Test
    void aFrameThatSaysItIsTooLargeIsNotWaitedFor() throws IOException {
        byte[] begin =
                ByteBuffer.allocate(8).putInt(0).putInt(FrameCodec.LARGEST + 1).array();
        FrameBuffer buffer = new FrameBuffer(codec);
        buffer.fill(new ByteArrayInputStream(begin));
        assertThatThrownBy(buffer::next)
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("a frame of " + (FrameCodec.LARGEST + 1) + " bytes");
    }
}
