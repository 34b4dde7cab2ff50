package io.akkord.actors.connection;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.execution.handshake.SecretHandshake;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Nodes of other builds read what stands on a line: these bytes never change. */
class FrameCodecTest {

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    @Test
    void aLineBeginsAsItAlwaysDid() {
        assertThat(text(FrameCodec.greeting(0x41424344, new Address("akka", "a", "h", 1), "host", 258)))
                .isEqualTo("ABCD\0\014akka://a@h:1\0\4host\0\0\1\2");
    }

    @Test
    void aFrameIsWrittenAsItAlwaysWas() {
        ActorTestKit kit = ActorTestKit.create();
        try {
            OutgoingConnection.Opening opening =
                    new OutgoingConnection.Opening(SecretHandshake.ofThisProcess(), new byte[0]);
            byte[] frame = new FrameCodec(kit.system(), opening)
                    .encode(FrameCodec.bytes("path"), new DirectoryCommand.Leave("w"))
                    .array();
            assertThat(text(frame))
                    .isEqualTo("\0\4path\0\056io.akkord.core.protocol.DirectoryCommand$Leave"
                            + "\0\0\0\015\u00bfhworkerIdaw\u00ff");
        } finally {
            kit.shutdownTestKit();
        }
    }
}
