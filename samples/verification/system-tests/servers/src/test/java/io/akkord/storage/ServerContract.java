package io.akkord.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.Storage.Content;
import io.akkord.storage.internal.testkit.Server;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** What a store promises whose server can die. */
abstract class ServerContract extends OutputContract {
    abstract Server server() throws IOException;

    @Override
    final String newFolder() throws IOException {
        return server().newFolder();
    }

    @Test
    void aServerThatIsDeadIsNamedAndOneThatComesBackIsWaitedFor() throws Exception {
        Server server = server();
        storage.write(root + "/a", Content.of(LARGE));
        ExecutorService threads = Executors.newCachedThreadPool();
        try (InputStream in = storage.open(storage.stat(root + "/a"))) {
            in.skipNBytes(10);
            server.kill();
            try (Setting none = Setting.noRetries()) {
                assertThatThrownBy(() -> storage.list(root))
                        .isInstanceOf(FileSystemException.class)
                        .hasMessageContainingAll(root, "127.0.0.1:", "is not available", "refused");
            }

            Future<byte[]> rest = threads.submit(in::readAllBytes);
            Future<?> written = threads.submit(() -> {
                storage.write(root + "/b", Content.of(LARGE));
                return null;
            });
            server.restart();

            assertThat(Arrays.mismatch(rest.get(), Arrays.copyOfRange(LARGE, 10, LARGE.length)))
                    .isEqualTo(-1);
            written.get();
        } finally {
            threads.shutdownNow();
        }
        assertThat(Arrays.mismatch(bytes(storage.stat(root + "/b")), LARGE)).isEqualTo(-1);
    }
}
