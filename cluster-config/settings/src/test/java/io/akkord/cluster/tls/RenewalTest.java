package io.akkord.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.TlsHandshake;
import io.akkord.execution.transfer.TransferClient;
import io.akkord.execution.transfer.TransferServer;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates end, and nodes outlive them. */
class RenewalTest {

    private static final List<String> FILES = List.of("ca.pem", "ca-key.pem", "node.pem", "node-key.pem");

    @TempDir
    private static Path made;

    private static Path sameAuthority;
    private static Path otherAuthority;

    @TempDir
    Path certs;

    @BeforeAll
    static void makeCertificates() {
        CertificateFiles.make(made.resolve("first"), List.of("node.example", "10.1.2.3"), Optional.empty());
        sameAuthority = made.resolve("second");
        CertificateFiles.make(sameAuthority, List.of(), Optional.of(made.resolve("first")));
        otherAuthority = made.resolve("other");
        CertificateFiles.make(otherAuthority, List.of(), Optional.empty());
    }

    @BeforeEach
    void copyTheFirst() throws IOException {
        replace(made.resolve("first"), FILES);
    }

    private void replace(Path by, List<String> names) throws IOException {
        for (String name : names) {
            Files.copy(by.resolve(name), certs.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static Supplier<TlsMaterial> follow(Path files) {
        return TlsMaterial.follow(files.resolve("ca.pem"), files.resolve("node.pem"), files.resolve("node-key.pem"));
    }

    private static Handshake handshake(Supplier<TlsMaterial> files) {
        return new TlsHandshake(() -> files.get().context());
    }

    private static byte[] fetch(TransferServer server, Path certificates) throws Exception {
        Duration patience = Duration.ofSeconds(20);
        try (TransferClient client = new TransferClient(handshake(follow(certificates)), 1, patience, patience)) {
            return client.fetch("127.0.0.1", server.port(), "graph", 1).get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void aNodeThatRunsTakesWhatHasReplacedItsFiles() throws Exception {
        try (TransferServer server = TransferServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                handshake(follow(certs)),
                (graph, task) -> Optional.of(EncodedValue.of(new byte[] {7})),
                4)) {
            assertThat(fetch(server, certs)).containsExactly(7);
            assertThatThrownBy(() -> fetch(server, otherAuthority)).hasMessageContaining("could not be fetched");
            replace(otherAuthority, FILES);
            assertThat(fetch(server, otherAuthority)).containsExactly(7);
        }
    }

    @Test
    void inTheMiddleOfARenewalWhatWasThereBeforeCounts() throws IOException {
        Supplier<TlsMaterial> files = follow(certs);
        TlsMaterial before = files.get();
        replace(sameAuthority, List.of("node-key.pem"));
        assertThat(files.get()).isSameAs(before);
        replace(sameAuthority, List.of("node.pem"));
        assertThat(files.get()).isNotSameAs(before);
    }

    /** A clock that a test sets. */
    private static final class SetClock extends Clock {
        private Instant now = Instant.EPOCH;

        @Override
        public ZoneId getZone() {
            return ZoneId.of("UTC");
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }

    @Test
    void theLogSaysSo30DaysAheadEveryDayFromThenOnAndAtTheEnd() {
        Supplier<TlsMaterial> files = follow(certs);
        Instant end = files.get().end();
        SetClock clock = new SetClock();
        List<String> said = new ArrayList<>();
        ExpiryWatch watch = new ExpiryWatch(files, clock, said::add);
        List<Long> hoursAhead = new ArrayList<>();
        for (long hour = -40 * 24; hour <= 24; hour++) {
            clock.now = end.plus(Duration.ofHours(hour)).plusSeconds(hour == 0 ? 0 : 1);
            int before = said.size();
            watch.run();
            if (said.size() > before) {
                hoursAhead.add(-hour);
            }
        }
        assertThat(hoursAhead).hasSize(32).startsWith(720L, 696L, 672L).endsWith(24L, 0L, -24L);
        assertThat(said).allMatch(text -> text.endsWith("akkord certs --renew --out " + certs));
    }

    @Test
    void aRenewedCertificateIsForTheSameNamesAndOfTheSameAuthority() throws Exception {
        X509Certificate before = Pem.certificates(certs.resolve("node.pem")).get(0);
        CertificateFiles.renew(certs, List.of(), certs);
        X509Certificate after = Pem.certificates(certs.resolve("node.pem")).get(0);
        assertThat(after.getSerialNumber()).isNotEqualTo(before.getSerialNumber());
        assertThat(after.getSubjectAlternativeNames()).containsAll(before.getSubjectAlternativeNames());
        after.verify(Pem.certificates(certs.resolve("ca.pem")).get(0).getPublicKey());
        assertThat(follow(certs).get().end()).isAfter(Instant.now());
        try (var files = Files.list(certs)) {
            assertThat(files.map(file -> file.getFileName().toString())).containsExactlyInAnyOrderElementsOf(FILES);
        }
    }

    @Test
    void withoutTheAuthoritysKeyTheMessageSaysWhatIsMissing() throws IOException {
        Files.delete(certs.resolve("ca-key.pem"));
        assertThat(follow(certs).get().warning()).endsWith("--ca DIR, where DIR has the authority's ca-key.pem");
        assertThatThrownBy(() -> CertificateFiles.renew(certs, List.of(), certs))
                .hasMessageContaining("there is no ca-key.pem in " + certs);
        assertThat(follow(certs).get()).isNotNull();
    }
}
