package io.akkord.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.Storage;
import io.akkord.storage.Storage.Content;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.hdfs.HdfsClient;
import io.akkord.storage.internal.hdfs.WebHdfs;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Permissions;
import io.akkord.storage.internal.store.Variables;
import io.akkord.storage.internal.testkit.HdfsServer;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** With WebHDFS as the oracle. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("system")
class HadoopClientTest {
    private static final Content SOME = Content.of(new byte[] {1, 2, 3});

    private final Storage storage = Storage.unguarded();
    private HdfsServer server;
    private String root;
    private String web;

    @BeforeEach
    void start() throws IOException {
        server = HdfsServer.shared();
        root = server.newFolder();
        web = root.replaceFirst("hdfs://([^:]*):\\d+", "webhdfs://$1");
        System.setProperty("HADOOP_CONF_DIR", "");
    }

    @Test
    void bothClientsSeeTheSameBytesAndVersions() throws IOException {
        byte[] bytes = new byte[9 << 20];
        new Random(1).nextBytes(bytes);
        storage.write(root + "/k=%2F ü+/a", Content.of(bytes));

        StoredFile file = storage.list(root).get(0);
        StoredFile byWeb = storage.stat(web + "/k=%2F ü+/a");
        assertThat(file).isEqualTo(new StoredFile(root + "/k=%2F ü+/a", bytes.length, byWeb.version()));
        int offset = (4 << 20) - 50;
        assertThat(storage.read(file, offset, 100))
                .isEqualTo(storage.read(byWeb, offset, 100))
                .isEqualTo(Arrays.copyOfRange(bytes, offset, offset + 100));

        storage.write(file.url(), SOME);
        assertThatThrownBy(() -> storage.read(file, 0, 1)).hasMessageContaining("was changed");
    }

    @Test
    void aFileIsCreatedOnceAndAFolderReplacedWhole() throws IOException {
        assertThat(storage.createIfAbsent(root + "/out/old", SOME)).isTrue();
        assertThat(storage.createIfAbsent(root + "/out/old", SOME)).isFalse();

        OutputFolder folder = OutputFolder.open(root + "/out", true);
        OutputFolder.publish(folder, List.of(List.of(folder.write("y=1/new", SOME))));

        assertThat(storage.list(web)).extracting(StoredFile::url).containsExactly(web + "/out/y=1/new");
        storage.delete(root + "/out");
        assertThat(storage.list(web)).isEmpty();
    }

    @Test
    void aReplacedFileKeepsItsModeOwnerAndGroup() throws IOException {
        Location file = Location.of(root + "/a");
        HdfsClient byWeb = WebHdfs.of(file, Variables.OF_PROCESS);
        storage.write(file.url(), SOME);
        byWeb.setMode(file, 0640);
        byWeb.setGroup(file, "sales");
        byWeb.setOwner(file, "ada");

        storage.write(file.url(), SOME);
        assertThat(byWeb.permissions(file)).isEqualTo(new Permissions(0640, "ada", "sales"));
    }

    @Test
    void aRefusalNamesUserAndRight() {
        System.setProperty("HADOOP_USER_NAME", "stranger");

        assertThatThrownBy(() -> storage.write(root + "/a", SOME))
                .isInstanceOf(AccessDeniedException.class)
                .hasMessageContainingAll("user=stranger", "WRITE");
    }

    /** Last, which saves a start. The port shows which client has asked. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aDeadNameNodeIsNamed() {
        server.kill();
        System.setProperty("AKKORD_STORAGE_RETRY_SECONDS", "0");
        try {
            assertThatThrownBy(() -> storage.list(root))
                    .hasMessageContaining("the server " + root.split("/")[2] + " is not available");
        } finally {
            System.clearProperty("AKKORD_STORAGE_RETRY_SECONDS");
        }
    }
}
