package io.akkord.actors.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.TlsHandshake;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.UUID;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Makes certificates for loopback, each trusted by those who have it themselves, and by nobody else. */
final class TestCertificate {

    private static final String PASSWORD = "changeit";

    private TestCertificate() {}

    static Handshake make(Path directory) throws Exception {
        Path file = directory.resolve(UUID.randomUUID() + ".p12");
        String command = "-genkeypair -alias node -keyalg EC -dname CN=node -ext san=ip:127.0.0.1,dns:localhost"
                + " -validity 10 -storetype PKCS12 -storepass " + PASSWORD + " -keystore " + file;
        ProcessBuilder keytool = new ProcessBuilder(command.split(" "));
        keytool.command()
                .add(
                        0,
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString());
        assertThat(keytool.redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor())
                .isZero();
        SSLContext context = context(file);
        return new TlsHandshake(() -> context);
    }

    private static SSLContext context(Path file) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, PASSWORD.toCharArray());
        }
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("node", store.getCertificate("node"));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
