package io.akkord.cluster.http.server;

import io.akkord.cluster.tls.TlsMaterial;
import io.akkord.execution.handshake.TlsHandshake;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/**
 * The cluster's TLS for the server: each connection gets the files as they are then. A peer may come without a certificate; one
 * that it shows must be the authority's.
 */
final class RenewedTls extends SslContextFactory.Server {

    private final Supplier<TlsMaterial> files;

    RenewedTls(Supplier<TlsMaterial> files) {
        this.files = files;
        setSslContext(files.get().context());
    }

    @Override
    public SSLEngine newSSLEngine() {
        SSLParameters parameters = TlsHandshake.listening();
        parameters.setWantClientAuth(true);
        SSLEngine engine = files.get().context().createSSLEngine();
        engine.setSSLParameters(parameters);
        return engine;
    }

    @Override
    public SSLEngine newSSLEngine(String host, int port) {
        return newSSLEngine();
    }
}
