package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.TestSession;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.bag.Bags;
import io.akkord.image.Image;
import io.akkord.learn.vision.ImageModel;
import io.akkord.learn.vision.Label;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.Streams;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maps a stream of whole files through an image model, and skips poison records. */
class ImageStreamsTest {

    @TempDir
    Path folder;

    private final TestSession session = TestSession.start();
    private Path network;
    private ImageModel<List<Label>> model;

    /** The workers of a test session share this JVM's loaded networks, so each test loads a new one apart from them. */
    @BeforeEach
    void loadTheModel() throws IOException {
        network = Path.of(Colours.saveIn(folder.toString()));
        Files.write(network, Colours.network(folder.getFileName().toString()));
        try (Provisions client = new Provisions(folder, new Provisions.Limits(1 << 20, 1, List.of("*")), bytes -> {})) {
            new WorkerEnvironment(client).bind().call(() -> {
                model = Colours.load(network.toString());
                return null;
            });
        }
    }

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void aDamagedPhotoIsPoison() throws IOException {
        Files.writeString(folder.resolve("photos/damaged.jpg"), "This is no photo.");

        StreamStatus status = start().await();

        assertThat(status.poison()).isEqualTo(1);
        assertThat(colours()).containsExactlyInAnyOrderElementsOf(Colours.NAMES);
        assertThat(Bags.in(session).lines(folder + "/dead").toList())
                .singleElement()
                .asString()
                .contains("ImageException", "damaged.jpg");
    }

    @Test
    void theStreamWaitsForANetworkThatIsMissingOnAWorker() throws IOException {
        byte[] original = Files.readAllBytes(network);
        Files.delete(network);

        assertWaitsUntilRestored(original);
    }

    @Test
    void theStreamWaitsForANetworkThatHasChangedOnAWorker() throws IOException {
        byte[] original = Files.readAllBytes(network);
        Files.write(network, Colours.network("other"));

        assertWaitsUntilRestored(original);
    }

    private void assertWaitsUntilRestored(byte[] original) throws IOException {
        StreamHandle stream = start();
        session.advance(Duration.ofMinutes(10));

        StreamStatus waiting = stream.status();
        assertThat(waiting.state()).isEqualTo(StreamStatus.State.RUNNING);
        assertThat(List.of(waiting.written(), waiting.poison())).containsOnly(0L);

        Files.write(network, original);

        assertThat(stream.await().poison()).isZero();
        assertThat(colours()).containsExactlyInAnyOrderElementsOf(Colours.NAMES);
    }

    private StreamHandle start() {
        return Streams.in(session)
                .files(Folder.of(folder + "/photos").wholeFiles())
                .map(file -> new Image(file.url(), file.bytes()))
                .map(model)
                .map(labels -> labels.get(0))
                .start(
                        "colours",
                        JsonFiles.in(folder + "/out"),
                        StreamOptions.DEFAULT
                                .skippingPoison()
                                .withDeadLetterSink(JsonFiles.in(folder + "/dead"))
                                .untilEnd());
    }

    private List<String> colours() {
        return Bags.in(session).jsonLines(folder + "/out", Label.class).toList().stream()
                .map(Label::name)
                .toList();
    }
}
