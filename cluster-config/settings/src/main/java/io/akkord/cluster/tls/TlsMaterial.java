package io.akkord.cluster.tls;

import io.akkord.api.SettingsException;
import io.akkord.execution.handshake.TlsHandshake;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The certificate and key of a node and the authorities that it trusts, from PEM files, checked when they are loaded.
 * Connections made with it use TLS 1.3, show certificates on both ends, and a client compares the host name.
 */
public final class TlsMaterial {

    private static final Duration RENEW_AHEAD = Duration.ofDays(30);

    private final SSLContext context;
    private final Path file;
    private final X509Certificate certificate;
    private final List<X509Certificate> chain;
    private final PrivateKey key;
    private final X509TrustManager trust;

    private TlsMaterial(Path file, List<X509Certificate> chain, PrivateKey key, X509TrustManager trust)
            throws GeneralSecurityException, IOException {
        this.context = context(trust, chain, key);
        this.file = file;
        this.certificate = chain.getFirst();
        this.chain = chain;
        this.key = key;
        this.trust = trust;
    }

    /** As {@link #load}, and again whenever one of the files has changed: for connections that are made from then on. */
    public static Supplier<TlsMaterial> follow(Path authority, Path certificate, Path key) {
        return new FreshFiles<>(List.of(authority, certificate, key), () -> load(authority, certificate, key));
    }

    /**
     * Loads the three files.
     *
     * @throws SettingsException naming the file, if one is missing or unreadable, the certificate is out of date, or
     *     the key belongs to another certificate
     */
    public static TlsMaterial load(Path authority, Path certificate, Path key) {
        List<X509Certificate> trusted = Pem.certificates(authority);
        List<X509Certificate> chain = Pem.certificates(certificate);
        PrivateKey secret = Pem.key(key, chain.getFirst().getPublicKey().getAlgorithm());
        checkDates(certificate, chain.getFirst());
        checkPair(certificate, chain.getFirst(), key, secret);
        try {
            return new TlsMaterial(certificate, chain, secret, trust(trusted));
        } catch (GeneralSecurityException | IOException e) {
            throw new SettingsException("TLS cannot be set up from " + certificate + ": " + e.getMessage());
        }
    }

    /** Whose certificate it is; empty if it is a node's. */
    public Optional<String> user() {
        return UserCertificates.userOf(certificate);
    }

    List<X509Certificate> chain() {
        return chain;
    }

    PrivateKey key() {
        return key;
    }

    X509TrustManager trust() {
        return trust;
    }

    /** When the certificate ends, and nobody lets this node in any more. */
    public Instant end() {
        return certificate.getNotAfter().toInstant();
    }

    /** Whether it is time to renew it. */
    public boolean endsSoon(Instant now) {
        return !now.isBefore(end().minus(RENEW_AHEAD));
    }

    /** Returns the host names and addresses in the certificate. */
    public List<String> names() {
        return CertificateNames.of(certificate).all();
    }

    /** Why others would not connect to a node at this host, and what to do; empty if they may. */
    public Optional<String> misfit(String host) {
        CertificateNames names = CertificateNames.of(certificate);
        return names.mayCover(host)
                ? Optional.empty()
                : Optional.of("the certificate in " + file + " is for " + names.all() + ", not for " + host
                        + ", so that no other node would connect to this one. Give --host one of these, or renew the"
                        + " certificate with all names: akkord certs --renew --out " + file.resolveSibling("")
                        + " --host " + host + ",...");
    }

    /** That it ends, and what to do. */
    public String warning() {
        return "the certificate in " + file + " expires at " + end()
                + "; from then on nobody can connect. You can renew the certificate without restarting the node: "
                + CertificateFiles.renewal(file);
    }

    /** For a {@link TlsHandshake}, which sets what else makes a connection secure. */
    public SSLContext context() {
        return context;
    }

    /** The connecting end of a connection to that host. */
    public SSLEngine clientEngine(String host, int port) {
        SSLEngine engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(TlsHandshake.connecting());
        return engine;
    }

    /** The listening end of a connection. */
    public SSLEngine serverEngine(String host, int port) {
        SSLEngine engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(false);
        engine.setSSLParameters(TlsHandshake.listening());
        return engine;
    }

    private static X509TrustManager trust(List<X509Certificate> trusted) throws GeneralSecurityException, IOException {
        KeyStore authorities = emptyStore();
        for (int i = 0; i < trusted.size(); i++) {
            authorities.setCertificateEntry("authority-" + i, trusted.get(i));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(authorities);
        return (X509TrustManager) trust.getTrustManagers()[0];
    }

    private static SSLContext context(X509TrustManager trust, List<X509Certificate> chain, PrivateKey secret)
            throws GeneralSecurityException, IOException {
        KeyStore own = emptyStore();
        own.setKeyEntry("node", secret, new char[0], chain.toArray(new Certificate[0]));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(own, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), new TrustManager[] {trust}, null);
        return context;
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static void checkDates(Path file, X509Certificate certificate) {
        try {
            certificate.checkValidity();
        } catch (GeneralSecurityException e) {
            throw new SettingsException("the certificate in " + file + " is valid from "
                    + certificate.getNotBefore().toInstant() + " to "
                    + certificate.getNotAfter().toInstant()
                    + ", not now; " + CertificateFiles.renewal(file));
        }
    }

    /** Signs with the key and checks with the certificate: a mix-up is named here, not in a failing handshake. */
    private static void checkPair(Path file, X509Certificate certificate, Path keyFile, PrivateKey key) {
        byte[] probe = {1, 2, 3};
        boolean matches;
        try {
            matches = Signatures.verify(certificate, probe, Signatures.sign(key, probe));
        } catch (GeneralSecurityException e) {
            matches = false;
        }
        if (!matches) {
            throw new SettingsException("the key in " + keyFile + " does not belong to the certificate in " + file);
        }
    }
}
