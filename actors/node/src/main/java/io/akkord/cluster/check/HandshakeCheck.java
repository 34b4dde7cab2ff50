package io.akkord.cluster.check;

import io.akkord.cluster.check.ProbeResult.Outcome;
import io.akkord.cluster.settings.Units;
import io.akkord.execution.handshake.NotAdmittedException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Records in a {@link ProbeResult} what the handshake, by the secret or by TLS, has shown. */
record HandshakeCheck(ProbeResult visit, boolean tls, Duration patience) {

    void passed() {
        String at = visit.coordinator().toString();
        List<Finding> findings = tls
                ? List.of(
                        Check.TLS.ok(at + " speaks TLS 1.3"),
                        Check.AUTHORITY.ok(at + " and this node trust each other's certificates"),
                        Check.CERTIFICATE_NAMES.ok(
                                "its certificate is for " + visit.coordinator().host()))
                : List.of(Check.SECRET.ok(at + " knows the same secret"));
        findings.forEach(finding -> visit.note(finding, Outcome.REFUSED));
    }

    void failed(IOException e) {
        Check first = tls ? Check.TLS : Check.SECRET;
        if (has(e, SocketTimeoutException.class)) {
            fail(
                    first,
                    Outcome.NO_ANSWER,
                    "it accepts the connection, but does not respond for " + Units.show(patience)
                            + ". Check whether the process is stalled, or whether another program uses that port");
        } else if (!tls) {
            fail(first, e instanceof NotAdmittedException ? Outcome.REFUSED : Outcome.NO_ANSWER, e.getMessage());
        } else if (!(e instanceof SSLException) || e.getCause() instanceof IOException) {
            fail(
                    first,
                    Outcome.NO_ANSWER,
                    "it closes the connection during the TLS handshake. Start both with --certs or both"
                            + " without; otherwise it is shutting down, or is not an Akkord node");
        } else {
            refusedByTls(e);
        }
    }

    private void refusedByTls(IOException e) {
        String host = visit.coordinator().host();
        if (has(e, CertificateExpiredException.class) || has(e, CertificateNotYetValidException.class)) {
            fail(
                    Check.AUTHORITY,
                    Outcome.REFUSED,
                    "its certificate is not valid now, by the clock of this machine. Run \"akkord certs --renew\" for"
                            + " it, or correct the clocks");
        } else if (has(e, CertPathBuilderException.class) || has(e, CertPathValidatorException.class)) {
            fail(
                    Check.AUTHORITY,
                    Outcome.REFUSED,
                    "its certificate was issued by another authority than ca.pem here. Copy ca.pem,"
                            + " node.pem and node-key.pem"
                            + " from the cluster, or sign with its authority: akkord certs --ca DIR");
        } else if (has(e, CertificateException.class)) {
            fail(
                    Check.CERTIFICATE_NAMES,
                    Outcome.REFUSED,
                    "its certificate is not for " + host + " (" + e.getMessage()
                            + "). Use a name that it has, or renew it with all names: akkord certs --renew --host "
                            + host + ",...");
        } else if (String.valueOf(e.getMessage()).matches("(?s).*fatal alert: \\w*(certificate|unknown_ca).*")) {
            fail(
                    Check.AUTHORITY,
                    Outcome.REFUSED,
                    "it does not trust the certificate of this node (" + e.getMessage()
                            + "). Sign that with the cluster's authority: akkord certs --ca DIR");
        } else {
            fail(
                    Check.TLS,
                    Outcome.REFUSED,
                    "it does not speak TLS 1.3 as nodes do (" + e.getMessage()
                            + "). Check whether another program uses that port");
        }
    }

    private void fail(Check check, Outcome outcome, @Nullable String why) {
        visit.note(check.failed("the cluster at " + visit.coordinator() + " rejects this program: " + why), outcome);
    }

    private static boolean has(Throwable error, Class<? extends Throwable> cause) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause).anyMatch(cause::isInstance);
    }
}
