package io.akkord.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.Surroundings;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.testkit.InScope;
import io.akkord.storage.internal.testkit.MockS3;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class AccessPointsTest extends Surroundings {
    private interface Disturbance {
        void at(String action) throws IOException;
    }

    private final Storage storage = Storage.unguarded();
    private final List<String> points = new ArrayList<>();
    private Disturbance before = action -> {};
    private Disturbance after = action -> {};
    private Duration slept = Duration.ZERO;

    @TempDir
    Path directory;

    @RegisterExtension
    final InScope scope = new InScope(this::bind);

    @Override
    public boolean await(CompletionStage<?> stage, Duration limit) {
        slept = slept.plus(limit);
        return false;
    }

    @Override
    protected void before(String resource, String action, boolean isWrite) throws IOException {
        points.add(resource + ": " + action);
        before.at(action);
    }

    @Override
    protected void afterWrite(String resource, String action) throws IOException {
        after.at(action);
    }

    private List<String> pointsOfReplacing(String folder) throws IOException {
        points.clear();
        for (int version = 0; version < 2; version++) {
            OutputFolder output = OutputFolder.open(folder, true);
            OutputFolder.publish(
                    output,
                    List.of(List.of(
                            output.write("a.csv", out -> out.write(1)), output.write("b.csv", out -> out.write(2)))));
        }
        return List.copyOf(points);
    }

    @Test
    void aLocalCommitHasTheSamePointsInEachRun(@TempDir Path other) throws IOException {
        assertThat(pointsOfReplacing(directory + "/sales/day=2"))
                .isEqualTo(pointsOfReplacing(other + "/sales/day=2"))
                .containsSubsequence(
                        "the file system: renaming sales/day=2 to sales/.day=2.*.commit/old",
                        "the file system: renaming sales/.day=2.*.commit/new to sales/day=2");
    }

    @Test
    void aCommitToABucketHasTheSamePointsInEachRun() throws IOException {
        List<List<String>> runs = new ArrayList<>();
        while (runs.size() < 2) {
            try (MockS3 bucket = new MockS3()) {
                runs.add(pointsOfReplacing(MockS3.BUCKET + "/sales"));
            }
        }
        assertThat(runs.get(0))
                .isEqualTo(runs.get(1))
                .containsSubsequence(
                        "the bucket shop: replacing sales/_SUCCESS", "the bucket shop: deleting sales/a-*.csv");
    }

    @Test
    void aBucketThatIsAwayIsTriedForAMinuteOfVirtualTime() throws IOException {
        before = action -> {
            throw new IOException("away");
        };
        try (MockS3 bucket = new MockS3()) {
            assertThatThrownBy(() -> storage.find(MockS3.BUCKET + "/a")).hasMessageContaining("gave up after");
            assertThat(slept.toSeconds()).isBetween(60L, 63L);
            assertThat(bucket.requests()).isEmpty();
        }
    }

    @Test
    void theCreatorOfAnObjectKnowsItAlthoughTheAnswerWasLost() throws IOException {
        after = action -> {
            throw new IOException("lost");
        };
        try (MockS3 bucket = new MockS3()) {
            assertThat(storage.createIfAbsent(MockS3.BUCKET + "/a", out -> out.write(1)))
                    .isTrue();
            assertThat(points).startsWith("the bucket shop: creating a", "the bucket shop: creating a");
        }
    }

    @Test
    void aLocalWriteWhoseAnswerIsLostFailsButHasHappened() {
        after = action -> {
            throw new IOException("lost");
        };
        assertThatThrownBy(() -> storage.write(directory + "/a", out -> out.write(1)))
                .isInstanceOf(FileSystemException.class);
        assertThat(directory.toFile().list()).containsExactly("a");
    }

    @Test
    void anOutageBetweenTheTwoRenamesLeavesTheFormerContents() throws IOException {
        Path former = Files.writeString(
                Files.createDirectory(directory.resolve("sales")).resolve("old.csv"), "1");
        before = action -> {
            if (Files.notExists(former) && slept.toSeconds() < 10) {
                throw new IOException("away");
            }
        };

        assertThatThrownBy(() -> pointsOfReplacing(directory + "/sales")).hasMessageContaining("away");
        assertThat(former).hasContent("1");
    }

    @Test
    void aCrashedWriterLeavesItsDraft() {
        before = action -> {
            throw new Error("killed");
        };
        assertThatThrownBy(() -> storage.write(directory + "/a", out -> out.write(1)))
                .hasMessage("killed");
        assertThat(directory.toFile().list()).singleElement().asString().endsWith(".tmp");
    }
}
