package io.akkord.storage.internal.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.Storage;
import io.akkord.storage.internal.FileVersions;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.testkit.MockS3;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ConditionsTest {
    private static final String FILE = MockS3.BUCKET + "/a";

    private final Storage storage = Storage.unguarded();

    /** The port may have belonged to the server of another test, but the name of the bucket has not. */
    private static String newFolder() {
        return "s3://" + UUID.randomUUID() + "/out";
    }

    private static void commit(String folder, boolean overwrite, int content) throws IOException {
        OutputFolder output = OutputFolder.open(folder, overwrite);
        OutputFolder.publish(output, List.of(List.of(output.write("a.csv", out -> out.write(content)))));
    }

    @Test
    void aServerIsTriedOnceForEachBucketAndKeepsNoTrace() throws IOException {
        try (MockS3 bucket = new MockS3()) {
            AtomicInteger probes = new AtomicInteger();
            bucket.refuse(
                    request -> request.key().contains(FlatStore.PROBE) && probes.incrementAndGet() < 0, 500, "Unused");
            String folder = newFolder();
            commit(folder, false, 1);
            commit(folder, true, 2);
            storage.createIfAbsent(folder + ".txt", out -> out.write(1));

            assertThat(probes).hasValue(4);
            assertThat(bucket.keys()).noneMatch(key -> key.contains(FlatStore.PROBE));
        }
    }

    @Test
    void aServerThatIgnoresConditionsIsRefusedBeforeAnythingIsWritten() throws IOException {
        try (MockS3 bucket = new MockS3()) {
            bucket.ignoreConditions();
            String folder = newFolder();
            List<ThrowingCallable> writes = List.of(
                    () -> OutputFolder.open(folder, false),
                    () -> storage.createIfAbsent(folder, out -> out.write(1)),
                    () -> FileVersions.replace(storage, folder, FileVersions.of(storage, folder), out -> out.write(1)));

            assertThat(writes)
                    .allSatisfy(write ->
                            assertThatThrownBy(write).hasMessageContainingAll("If-None-Match", Conditions.ONE_WRITER));
            assertThat(bucket.keys()).isEmpty();
        }
    }

    @Test
    void aSingleWriterLooksBeforeItWritesToSuchAServer() throws IOException {
        System.setProperty(Conditions.ONE_WRITER, "true");
        try (MockS3 bucket = new MockS3()) {
            bucket.ignoreConditions();
            String folder = newFolder();
            commit(folder, false, 1);
            commit(folder, true, 2);

            assertThat(storage.read(storage.list(folder).getFirst(), 0, 1)).containsExactly(2);
            assertThat(storage.createIfAbsent(folder + ".txt", out -> out.write(1)))
                    .isTrue();
            assertThat(storage.createIfAbsent(folder + ".txt", out -> out.write(2)))
                    .isFalse();
            assertThat(storage.read(storage.stat(folder + ".txt"), 0, 1)).containsExactly(1);
        } finally {
            System.clearProperty(Conditions.ONE_WRITER);
        }
    }

    @Test
    void aWriterThatComesBetweenTheLookAndTheUploadKeepsItsFile() throws IOException {
        try (MockS3 bucket = new MockS3()) {
            for (int size = 5; size < 7; size++) {
                String seen = FileVersions.of(storage, FILE);
                byte[] others = new byte[size];
                bucket.refuse(
                        request -> {
                            if (request.method().equals("PUT") && request.key().equals("a")) {
                                bucket.put("a", others);
                            }
                            return false;
                        },
                        500,
                        "Unused");

                assertThat(FileVersions.replace(storage, FILE, seen, out -> out.write(1)))
                        .isFalse();
                assertThat(storage.stat(FILE).size()).isEqualTo(size);
            }
        }
    }

    @Test
    void aServerThatDoesNotImplementConditionsIsRefusedToo() throws IOException {
        try (MockS3 bucket = new MockS3()) {
            AtomicInteger uploads = new AtomicInteger();
            bucket.refuse(
                    request -> request.method().equals("PUT") && uploads.incrementAndGet() > 1, 501, "NotImplemented");

            assertThatThrownBy(() -> OutputFolder.open(newFolder(), false)).hasMessageContaining(Conditions.ONE_WRITER);
        }
    }
}
