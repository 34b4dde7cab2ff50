package io.akkord.cluster.http.server;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import io.akkord.cluster.tls.TlsMaterial;
import io.akkord.execution.handshake.TlsHandshake;
import java.security.SecureRandom;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * The cluster's TLS for the server, which asks for its context only once: each connection gets the files as they are then. A peer
 * may come without a certificate; one that it shows must be the authority's.
 */
final class RenewedTls extends HttpsConfigurator {
    RenewedTls(Supplier<TlsMaterial> files) {
        super(new SSLContext(new Latest(files), files.get().context().getProvider(), "TLS") {});
    }

    @Override
    public void configure(HttpsParameters connection) {
        SSLParameters parameters = TlsHandshake.listening();
        parameters.setWantClientAuth(true);
        connection.setSSLParameters(parameters);
    }

    private static final class Latest extends SSLContextSpi {
        private final Supplier<TlsMaterial> files;

        Latest(Supplier<TlsMaterial> files) {
            this.files = files;
        }

        private SSLContext now() {
            return files.get().context();
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
            throw new UnsupportedOperationException("keys and trust come from the files");
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return now().createSSLEngine();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            return now().createSSLEngine(host, port);
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return now().getSocketFactory();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            return now().getServerSocketFactory();
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return now().getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return now().getClientSessionContext();
        }
    }
}
