package io.akkord.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.Storage.Content;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.testkit.S3Server;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class S3StoreTest extends ServerContract {
    @Override
    S3Server server() throws IOException {
        return S3Server.shared();
    }

    @Test
    void aCommitThatIsCutOffAtAnyStepShowsOldOrNewAndEndsWhenRepeated() throws IOException {
        cutACommitOffAtEachStep();
    }

    @Test
    void exactlyOneOfTwoInterleavedCommitsSucceedsAndItsDataStays() throws IOException {
        overtakeACommitAtEachStep();
    }

    @Test
    void interleavedCommitsToADirectoryAndToItsPartitionLeaveTheRowsOfOneOrAnError() throws IOException {
        overtakeANestedCommitAtEachStep(2);
    }

    @Test
    void aResumedCleanUpKeepsAPartitionThatWasWrittenMeanwhile() throws IOException {
        overwrite("/out/day=1", "old");
        OutputFolder all = OutputFolder.open(root + "/out", true);
        assertThat(isCutOff(all, List.of(), 1)).isTrue();
        overwrite("/out/day=1", "new");

        OutputFolder.publish(all, List.of());
        assertThat(contents("/out")).containsExactly("new");
    }

    @Test
    void aRefusalNamesBucketRightAndIdentityButNoSecret() {
        try (Setting secret = Setting.of("AWS_SECRET_ACCESS_KEY", "wrong-secret")) {
            assertThatThrownBy(() -> write("a", "x"))
                    .isInstanceOf(AccessDeniedException.class)
                    .hasMessageContainingAll(
                            "the bucket '" + root.substring("s3://".length()),
                            "s3:PutObject",
                            "AWS_ACCESS_KEY_ID",
                            "SignatureDoesNotMatch")
                    .hasMessageNotContainingAny("wrong-secret", "\n")
                    .hasNoCause();
        }
    }

    @Test
    void aRefusalWithoutCredentialsSaysWhichToSet() {
        try (Setting id = Setting.of("AWS_ACCESS_KEY_ID", "");
                Setting secret = Setting.of("AWS_SECRET_ACCESS_KEY", "");
                Setting role = Setting.of("AWS_WEB_IDENTITY_TOKEN_FILE", "")) {
            assertThatThrownBy(() -> write("a", "x")).hasMessageContainingAll("s3:PutObject", "no credentials");
        }
    }

    @Test
    void aRangeIsReadWithoutAskingForTheVersionAgain() throws IOException {
        write("ü ~+%", "abc");
        StoredFile file = storage.list(root).get(0);
        try (Relay relay = relay("HEAD /");
                Setting endpoint = endpoint(relay.port())) {
            assertThat(storage.read(file, 1, 1)).containsExactly('b');
            assertThat(relay.hasCut()).isFalse();
        }
    }

    @Test
    void aMissingBucketIsNotTakenForAMissingFile() {
        assertThatThrownBy(() -> storage.find("s3://no-bucket/a"))
                .hasMessageContainingAll("the bucket 'no-bucket'", "does not exist");
    }

    @Test
    void aNameThatWouldLoseItsLastBlankIsRefused() {
        assertThatThrownBy(() -> write("a ", "x")).hasMessageContaining("cannot end with a space");
    }

    @Test
    void whoCreatedAFileKnowsItThoughTheAnswerWasLost() throws IOException {
        try (Relay relay = relay("PUT /");
                Setting endpoint = endpoint(relay.port())) {
            assertThat(storage.createIfAbsent(root + "/lock", of("mine"))).isTrue();
            assertThat(relay.hasCut()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"partNumber=2", "range: bytes=1048576-"})
    void aTransferThatBreaksInTheMiddleGoesOn(String request) throws IOException {
        try (Relay relay = relay(request);
                Setting endpoint = endpoint(relay.port())) {
            storage.write(root + "/a", Content.of(LARGE));

            assertThat(Arrays.mismatch(bytes(storage.stat(root + "/a")), LARGE)).isEqualTo(-1);
            assertThat(relay.hasCut()).isTrue();
        }
    }

    @Test
    void aSilentServerIsNamedAndTheWaitCanBeInterrupted() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                Setting endpoint = endpoint(silent.getLocalPort());
                Setting timeout = Setting.of("AKKORD_STORAGE_TIMEOUT_SECONDS", 1);
                Setting none = Setting.noRetries()) {
            assertThatThrownBy(() -> storage.list(root + "/a"))
                    .hasMessageContainingAll(":" + silent.getLocalPort(), "no answer in 1 s");

            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> storage.list(root)).isInstanceOf(InterruptedIOException.class);
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void aPartThatIsCopiedToAnotherFolderIsAFileLikeAnyOther() throws IOException {
        OutputFolder folder = OutputFolder.open(root + "/out", false);
        List<StoredFile> files = OutputFolder.publish(folder, List.of(List.of(folder.write("part-0.csv", of("a")))));

        write("copy/" + files.get(0).name(), "a");
        write("copy/_SUCCESS", "{\"written\": \"by another program\"}");

        assertThat(contents("/copy")).containsExactly("a");
    }

    private Relay relay(String request) throws IOException {
        return new Relay(URI.create(server().endpoint()).getPort(), request);
    }

    private static Setting endpoint(int port) {
        return Setting.of("AWS_ENDPOINT_URL_S3", "http://127.0.0.1:" + port);
    }
}
