package io.akkord.actors.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRefResolver;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializers;
import io.akkord.actors.link.CborMessageCodec;
import io.akkord.actors.link.LinkMessages;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Nodes of all builds with one {@code akkord-protocol} read each other's messages, so the samples are written byte for byte as
 * they always were. That what is written is also read is for the tests of the codecs.
 */
class ReleasedTest {

    private static final Path FILE = Path.of("src/test/resources/released.txt");
    private static final boolean ADD = "add".equals(System.getProperty("released"));

    /** With the property, what is new is added; a line that is there is never changed. */
    @Test
    void messagesHaveTheirBytes() throws IOException {
        List<String> released = Files.readAllLines(FILE);
        List<String> present = new ArrayList<>();
        present.addAll(lines(LinkMessages.toWorker(), new CborMessageCodec<>(ToWorker.class)::encode));
        present.addAll(lines(LinkMessages.toSupervisor(), new CborMessageCodec<>(ToSupervisor.class)::encode));
        present.addAll(lines(LinkMessages.toPeer(), new CborMessageCodec<>(ToPeer.class)::encode));
        present.addAll(ofActors());
        assertThat(present)
                .as(
                        "Nodes of the same akkord-protocol cannot read messages whose bytes are not those in actors/%s."
                                + " Only if that number is raised, delete their lines from the file",
                        FILE)
                .containsAll(released);
        if (ADD) {
            Files.write(FILE, present);
        } else {
            assertThat(present)
                    .as("new, but not in actors/%s: add it as CONTRIBUTING.md says", FILE)
                    .isEqualTo(released);
        }
    }

    private static List<String> ofActors() {
        ActorTestKit kit = ActorTestKit.create("released");
        try {
            ActorRefResolver refs = ActorRefResolver.get(kit.system());
            Serialization serialization =
                    SerializationExtension.get(kit.system().classicSystem());
            return lines(
                    RemoteMessages.samples(name -> refs.resolveActorRef("akka://released/user/" + name + "#7")),
                    message -> Serializers.manifestFor(serialization.findSerializerFor(message), message),
                    message -> serialization.serialize(message).get());
        } finally {
            kit.shutdownTestKit();
        }
    }

    private static <M> List<String> lines(List<M> samples, Function<M, byte[]> codec) {
        return lines(samples, message -> message.getClass().getName(), codec);
    }

    private static <M> List<String> lines(List<M> samples, Function<M, String> name, Function<M, byte[]> codec) {
        return samples.stream()
                .map(each -> name.apply(each) + " " + HexFormat.of().formatHex(codec.apply(each)))
                .toList();
    }
}
