package io.akkord.actors.connection;

import io.akkord.core.link.Route;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.SecretHandshake;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same with TLS, and nodes that are not let in. */
class SecureLinesTest extends LinesTest {

    @TempDir
    private static Path directory;

    private static Handshake member;
    private static Handshake stranger;

    @BeforeAll
    static void makeCertificates() throws Exception {
        member = TestCertificate.make(directory);
        stranger = TestCertificate.make(directory);
    }

    @Override
    Handshake handshake() {
        return member;
    }

    @Test
    void aNodeWithAStrangeCertificateGetsNoLineAndSendsThroughAkka() {
        assertGetsNoLine(stranger);
    }

    @Test
    void aNodeWithoutACertificateGetsNoLineAndSendsThroughAkka() {
        assertGetsNoLine(SecretHandshake.ofThisProcess());
    }

    private void assertGetsNoLine(Handshake handshake) {
        Node other = new Node("other", handshake);
        try {
            other.start();
            b.start();
            Route<WorkerCommand> there = other.lines.to(other.resolve(b), HOST, b.server.port());
            Route<WorkerCommand> back = b.lines.to(b.resolve(other), HOST, other.server.port());
            assertComesThroughAkka(there, other, b);
            assertComesThroughAkka(back, b, other);
        } finally {
            other.stop();
        }
    }
}
