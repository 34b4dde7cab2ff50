package io.akkord.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.akkord.api.internal.os.Procfs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Maven has no server of Google's or Azure's: this one refuses all, and shows what it is sent. */
class OtherBucketsTest {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String endpoint;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
        });
        server.start();
        endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void googleGetsTheTokenAndMessagesDoNot() {
        try (Setting host = Setting.of("STORAGE_EMULATOR_HOST", endpoint);
                Setting token = Setting.of("GOOGLE_OAUTH_ACCESS_TOKEN", "hidden")) {
            isRefused("gs://shop/a", "storage.objects.get");
        }
        assertThat(requests).startsWith("/storage/v1/b/shop/o/a Bearer hidden");
    }

    @Test
    void azureGetsTheSignatureAndMessagesDoNot() {
        String connection = "BlobEndpoint=" + endpoint + "/account;SharedAccessSignature=sig=hidden";
        try (Setting variable = Setting.of("AZURE_STORAGE_CONNECTION_STRING", connection)) {
            isRefused("az://shop/a", "Read");
        }
        assertThat(requests).startsWith("/account/shop/a?sig=hidden null");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aCrashWouldLeaveNoCopyOfTheNativeLibrary() throws IOException {
        googleGetsTheTokenAndMessagesDoNot();

        assertThat(Procfs.mappings().lines().filter(line -> line.contains("libopendal_java")))
                .isNotEmpty()
                .allMatch(line -> line.endsWith("(deleted)"));
    }

    private void isRefused(String url, String right) {
        assertThatThrownBy(() -> Storage.unguarded().stat(url))
                .isInstanceOf(AccessDeniedException.class)
                .hasMessageContainingAll("the bucket 'shop' at " + endpoint, "denies " + right)
                .hasMessageNotContaining("hidden");
    }
}
