package io.akkord.actors.connection;

import io.akkord.execution.handshake.Handshake;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** The same with TLS. */
class SecureLineTest extends LineTest {

    @TempDir
    private static Path directory;

    @Override
    Handshake handshake() throws Exception {
        return TestCertificate.make(directory);
    }
}
