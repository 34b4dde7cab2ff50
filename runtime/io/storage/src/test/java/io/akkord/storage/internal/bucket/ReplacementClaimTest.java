package io.akkord.storage.internal.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Variables;
import io.akkord.storage.internal.testkit.MockS3;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplacementClaimTest {
    private final Location file = Location.of(MockS3.BUCKET + "/out/_SUCCESS");
    private MockS3 server;
    private FlatStore store;
    private Entry seen;

    @BeforeEach
    void start() throws IOException {
        server = new MockS3();
        store = (FlatStore)
                BucketStore.of(S3.service(file.authority(), Variables.OF_PROCESS), Variables.OF_PROCESS, null);
        store.write(file, out -> out.write(0), false);
        seen = store.file(file).orElseThrow();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aVersionIsReplacedOnlyOnce() throws IOException {
        assertThat(ReplacementClaim.replace(store, seen, new byte[] {1})).isTrue();
        assertThat(ReplacementClaim.replace(store, seen, new byte[] {2})).isFalse();
        assertTheOnlyFileHolds(1);
    }

    @Test
    void theClaimOfACrashedWriterIsCarriedOutByTheNext() throws IOException {
        store.write(ReplacementClaim.locationFor(seen), out -> out.write(1), false);
        assertThat(ReplacementClaim.replace(store, seen, new byte[] {2})).isFalse();
        assertTheOnlyFileHolds(1);
    }

    @Test
    void s3ChecksTheVersionItselfAndNeedsNoClaim() throws IOException {
        assertThat(store.replace(seen, new byte[] {1})).isTrue();
        assertThat(store.replace(seen, new byte[] {2})).isFalse();
        assertThat(server.requests())
                .isNotEmpty()
                .allMatch(request -> request.key().equals("out/_SUCCESS"));
        assertTheOnlyFileHolds(1);
    }

    private void assertTheOnlyFileHolds(int content) throws IOException {
        assertThat(store.children(file.parent())).hasSize(1);
        assertThat(store.open(store.file(file).orElseThrow(), 0, 1).read()).isEqualTo(content);
    }
}
