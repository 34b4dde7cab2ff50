package io.akkord.storage.internal.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.storage.Storage;
import io.akkord.storage.internal.FileVersions;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.testkit.MockS3;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConditionsTest {
    private static final String FILE = MockS3.BUCKET + "/a";

    private final Storage storage = Storage.unguarded();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commitsWarnOnceIfTheServerIgnoresConditions(boolean ignores) throws IOException {
        List<String> warnings = new ArrayList<>();
        Logger log = Logger.getLogger(Conditions.class.getName());
        log.setFilter(line -> !warnings.add(line.getMessage()));
        try (MockS3 bucket = new MockS3()) {
            // The port may have belonged to the server of another test, but this spelling of the endpoint has not.
            System.setProperty(
                    "AWS_ENDPOINT_URL_S3", bucket.endpoint().replace("127.0.0.1", ignores ? "localhost" : "127.0.0.1"));
            if (ignores) {
                bucket.ignoreConditions();
            }
            for (int commit = 0; commit < 2; commit++) {
                OutputFolder output = OutputFolder.open(MockS3.BUCKET + "/out", true);
                OutputFolder.publish(output, List.of(List.of(output.write("a.csv", out -> out.write(1)))));
            }
        } finally {
            log.setFilter(null);
        }

        assertThat(warnings).hasSize(ignores ? 1 : 0).allMatch(line -> line.contains("ignores conditional writes"));
    }

    @Test
    void aWriterThatComesBetweenTheLookAndTheUploadKeepsItsFile() throws IOException {
        try (MockS3 bucket = new MockS3()) {
            for (int size = 5; size < 7; size++) {
                String seen = FileVersions.of(storage, FILE);
                byte[] others = new byte[size];
                bucket.refuse(
                        request -> {
                            if (request.method().equals("PUT")) {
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
    void aServerThatRefusesConditionsStillTakesAFile() throws IOException {
        try (MockS3 bucket = new MockS3()) {
            AtomicBoolean isFirst = new AtomicBoolean(true);
            bucket.refuse(request -> request.method().equals("PUT") && isFirst.getAndSet(false), 501, "NotImplemented");

            assertThat(FileVersions.replace(storage, FILE, FileVersions.of(storage, FILE), out -> out.write(1)))
                    .isTrue();
            assertThat(bucket.keys()).containsExactly("a");
        }
    }
}
