package io.akkord.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.testkit.HdfsServer;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** By WebHDFS. */
class HdfsStoreTest extends ServerContract {
    @Override
    HdfsServer server() throws IOException {
        return HdfsServer.shared();
    }

    /** HDFS is slow to start again. In every build, {@code S3StoreTest} runs this part of the contract. */
    @Test
    void aFolderWhoseReplacementWasAbandonedKeepsItsFormerContents() throws IOException {
        abandonAReplacementBetweenItsRenames();
    }

    @Test
    @Tag("release")
    @Override
    void aServerThatIsDeadIsNamedAndOneThatComesBackIsWaitedFor() throws Exception {
        super.aServerThatIsDeadIsNamedAndOneThatComesBackIsWaitedFor();
    }

    @Test
    void aRefusalNamesUserAndRight() {
        try (Setting user = Setting.of("HADOOP_USER_NAME", "stranger")) {
            assertThatThrownBy(() -> write("a", "x"))
                    .isInstanceOf(AccessDeniedException.class)
                    .hasMessageContainingAll(root, "user=stranger", "WRITE");
        }
    }

    @Test
    void whoCreatedAFileKnowsItThoughTheAnswerWasLost() throws IOException {
        try (Relay relay = new Relay(Integer.getInteger("AKKORD_WEBHDFS_PORT"), "op=RENAME")) {
            String url = root.replaceFirst("hdfs://[^/]*", "webhdfs://127.0.0.1:" + relay.port());

            assertThat(storage.createIfAbsent(url + "/lock", of("mine"))).isTrue();
            assertThat(relay.hasCut()).isTrue();
        }
        assertThat(text("lock")).isEqualTo("mine");
    }

    @Test
    void aFileCannotReplaceAFolder() throws IOException {
        write("d/a", "x");

        assertThatThrownBy(() -> write("d", "y"))
                .hasMessageContainingAll("/d must both be directories", "rejects the request");
        assertThat(everything()).hasSize(1);
    }

    @Test
    void overwritingKeepsThePermissionsOfFilesAndFolders() throws IOException {
        overwriteWhatIsPrivate();
    }
}
