package io.akkord.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.Listing;
import io.akkord.storage.internal.OutputFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebStoreTest {
    private static final SSLSocketFactory USUAL = HttpsURLConnection.getDefaultSSLSocketFactory();
    private static final byte[] BYTES = StoreContract.random(100_000);

    private static SSLContext tls;

    private final Storage storage = Storage.unguarded();
    private WebServer server;

    @BeforeAll
    static void makeCertificate(@TempDir Path directory) throws Exception {
        tls = WebServer.selfSigned(directory);
    }

    @AfterAll
    static void trustAsBefore() {
        HttpsURLConnection.setDefaultSSLSocketFactory(USUAL);
    }

    @BeforeEach
    void start() throws IOException {
        HttpsURLConnection.setDefaultSSLSocketFactory(tls.getSocketFactory());
        server = new WebServer(tls, BYTES);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ranges,tag", "ranges,time", "tag", "time"})
    void aServerWithVersionsGivesOneVersionOrAnError(String habits) throws IOException {
        StoredFile file = storage.list(server.url("/" + habits)).get(0);

        assertThat(file.size()).isEqualTo(BYTES.length);
        assertThat(storage.read(file, 70_000, 50)).isEqualTo(Arrays.copyOfRange(BYTES, 70_000, 70_050));
        server.breaks.set(2);
        assertThat(all(file)).isEqualTo(BYTES);
        assertThat(server.breaks).hasValue(0);
        storage.requireUnchanged(file);

        server.content = new byte[BYTES.length];
        assertThatThrownBy(() -> storage.read(file, 5, 5)).hasMessageContaining("was changed");
        assertThatThrownBy(() -> storage.requireUnchanged(file)).hasMessageContaining("was changed");
        server.content = new byte[10];
        assertThatThrownBy(() -> storage.read(file, 500, 5)).hasMessageContaining("was changed");

        server.content = new byte[0];
        assertThat(all(storage.stat(file.url()))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'ranges,weak', 2", "now, 1", "'tag,chunked', 1", "plain, 1", "a//plain, 1"})
    void aFileWithoutAVersionIsDownloadedOnceForEachListing(String habits, int requests) throws IOException {
        StoredFile file = storage.list(server.url("/" + habits)).get(0);
        server.content = new byte[0];
        assertThat(storage.read(file, 70_000, 50)).isEqualTo(Arrays.copyOfRange(BYTES, 70_000, 70_050));
        assertThat(all(file)).isEqualTo(BYTES);
        assertThat(server.paths).hasSize(requests);

        assertThatThrownBy(() -> storage.requireUnchanged(file)).hasMessageContaining("was changed");
        assertThat(all(storage.stat(file.url()))).isEmpty();
    }

    @Test
    void aPreviewServesOnlyTheNextListing() throws IOException {
        List<StoredFile> preview = Listing.preview(storage, server.url("/plain"));
        server.content = new byte[1];
        assertThat(storage.list(server.url("/plain"))).isEqualTo(preview);
        assertThat(storage.list(server.url("/plain"))).isNotEqualTo(preview);
    }

    @Test
    void aProcessWithoutTheCopyDownloadsTheSameContentOrFails() throws IOException {
        String hash = storage.stat(server.url("/plain")).version();
        server.breaks.set(1);
        assertThat(all(new StoredFile(server.url("/second/plain"), BYTES.length, hash)))
                .isEqualTo(BYTES);
        server.content = new byte[BYTES.length];
        assertThatThrownBy(() -> all(new StoredFile(server.url("/third/plain"), BYTES.length, hash)))
                .hasMessageContainingAll("was changed", "copy it");
    }

    @Test
    void aBrokenReadAsksOnlyForWhatIsLeft() throws IOException {
        StoredFile file = storage.stat(server.url("/ranges,tag"));
        server.breaks.set(1);

        assertThat(all(file)).isEqualTo(BYTES);
        assertThat(server.ranges).containsExactly("bytes=0-0", "bytes=0-99999", "bytes=50000-99999");
    }

    @Test
    void aServerThatIsBusyIsAskedAgainAndOneThatStaysSoIsNamed() throws IOException {
        server.busy.set(2);
        assertThat(storage.find(server.url("/tag"))).isPresent();

        server.busy.set(Integer.MAX_VALUE);
        try (Setting patience = Setting.of("AKKORD_STORAGE_RETRY_SECONDS", 1)) {
            assertThatThrownBy(() -> storage.find(server.url("/tag?signature=secret")))
                    .hasMessageContainingAll("the server " + server.url(""), "HTTP 503", "in 1 s")
                    .hasMessageNotContaining("secret");
        }
    }

    @Test
    void anAnswerThatStallsEndsInAnError() throws IOException {
        StoredFile file = new StoredFile(server.url("/stalls"), BYTES.length, "ETag: ");
        try (Setting timeout = Setting.of("AKKORD_STORAGE_TIMEOUT_SECONDS", 1);
                Setting none = Setting.noRetries()) {
            assertThatThrownBy(() -> all(file)).hasMessageContainingAll(server.url(""), "timed out");
        }
    }

    @Test
    void redirectsAreFollowedWithinWhatIsAllowed() throws IOException {
        Storage guarded = Storage.allowing(List.of(server.url("/open")));

        assertThat(guarded.read(guarded.stat(server.url("/open/moved?/open/tag")), 0, 3))
                .isEqualTo(Arrays.copyOf(BYTES, 3));
        server.paths.clear();
        assertThatThrownBy(() -> guarded.stat(server.url("/open/moved?../closed/tag")))
                .isInstanceOf(AccessDeniedException.class)
                .hasMessageContaining("akkord.files.allow");
        assertThat(server.paths).containsExactly("/open/moved");
    }

    @Test
    void redirectsLeadNeitherInCirclesNorAwayFromTls() {
        assertThatThrownBy(() -> storage.stat(server.url("/moved?moved"))).hasMessageContaining("more than 10");
        for (String target : List.of(server.url("/tag").replace("https:", "http:"), "file:///none")) {
            assertThatThrownBy(() -> storage.stat(server.url("/moved?" + target)))
                    .hasMessageContaining("which is not followed");
        }
    }

    @Test
    void oddCharactersAreEncodedAsABrowserDoes() throws IOException {
        storage.stat(server.url("/zürich {1}|100%/a%20b/tag"));

        assertThat(server.paths).containsExactly("/zürich {1}|100%/a b/tag");
    }

    @Test
    void missingAndForbiddenFilesAreNamedWithoutTheirQuery() {
        assertThatThrownBy(() -> storage.stat(server.url("/404?signature=secret")))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessage(server.url("/404: no such file"));
        assertThatThrownBy(() -> storage.stat(server.url("/403?signature=secret")))
                .isInstanceOf(AccessDeniedException.class)
                .hasMessageContaining("HTTP 403")
                .hasMessageNotContaining("secret");
    }

    @Test
    void anUnknownCertificateIsNotTriedAgain() {
        trustAsBefore();

        assertThatThrownBy(() -> storage.stat(server.url("/tag"))).hasMessageContainingAll("cannot be reached", "cert");
    }

    @Test
    void nothingIsWritten() {
        assertThatThrownBy(() -> storage.write(server.url("/tag"), out -> {})).hasMessageContaining("read-only");
        assertThatThrownBy(() -> OutputFolder.open(server.url("/out"), true)).hasMessageContaining("read-only");
    }

    private byte[] all(StoredFile file) throws IOException {
        try (InputStream in = storage.open(file)) {
            return in.readAllBytes();
        }
    }
}
