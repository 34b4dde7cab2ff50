package io.akkord.cluster.tls;

import io.akkord.api.SettingsException;
import io.akkord.core.access.Pass;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Certificates that name a user: {@code CN=name, OU=Akkord user}. Akka does not tell an actor by which connection a message came, so a
 * client proves the name in its messages: it sends the certificates, and signs its own address, to which the answers go.
 */
public final class UserCertificates {

    private static final String UNIT = "OU=Akkord user";
    private static final String NAME = "CN=";

    private UserCertificates() {}

    static String subject(String user) {
        return NAME + Tokens.requireName(user) + "," + UNIT;
    }

    /** Empty if it is a node's. */
    public static Optional<String> userOf(X509Certificate certificate) {
        List<String> parts =
                List.of(certificate.getSubjectX500Principal().getName().split("(?<!\\\\)[,+]"));
        return parts.stream()
                .filter(part -> part.startsWith(NAME) && parts.contains(UNIT))
                .map(part -> part.substring(NAME.length()))
                .findFirst();
    }

    /**
     * The pass of a client at this address, signed anew when its certificate is renewed; empty if that is no user's.
     *
     * @param address {@code host:port}
     */
    public static Optional<Supplier<Pass>> passes(Supplier<TlsMaterial> files, String address) {
        return files.get().user().map(user -> new Passes(files, user, address));
    }

    private static final class Passes implements Supplier<Pass> {

        private final Supplier<TlsMaterial> files;
        private final String user;
        private final String address;
        private TlsMaterial signer;
        private Pass pass;

        Passes(Supplier<TlsMaterial> files, String user, String address) {
            this.files = files;
            this.user = user;
            this.address = address;
            this.signer = files.get();
            this.pass = sign(signer, user, address);
        }

        @Override
        public synchronized Pass get() {
            TlsMaterial now = files.get();
            if (now != signer) {
                pass = sign(now, user, address);
                signer = now;
            }
            return pass;
        }
    }

    private static Pass sign(TlsMaterial own, String name, String address) {
        try {
            ByteArrayOutputStream chain = new ByteArrayOutputStream();
            for (X509Certificate certificate : own.chain()) {
                chain.writeBytes(certificate.getEncoded());
            }
            Base64.Encoder base64 = Base64.getEncoder();
            String signature = base64.encodeToString(Signatures.sign(own.key(), signed(address)));
            return new Pass(Pass.Kind.CERTIFICATE, name, signature + " " + base64.encodeToString(chain.toByteArray()));
        } catch (GeneralSecurityException e) {
            throw new SettingsException("nothing can be signed with the key of " + name + ": " + e.getMessage());
        }
    }

    /** Why a pass does not prove its name to a node with these authorities. */
    public static Optional<String> flaw(Pass pass, String address, TlsMaterial own) {
        try {
            String[] proof = pass.proof().split(" ", 2);
            X509Certificate[] chain = CertificateFactory.getInstance("X.509")
                    .generateCertificates(
                            new ByteArrayInputStream(Base64.getDecoder().decode(proof[proof.length - 1])))
                    .toArray(X509Certificate[]::new);
            own.trust().checkClientTrusted(chain, "UNKNOWN");
            if (!userOf(chain[0]).equals(Optional.of(pass.name()))) {
                return refusal(pass, "it belongs to " + chain[0].getSubjectX500Principal());
            }
            return Signatures.verify(
                            chain[0], signed(address), Base64.getDecoder().decode(proof[0]))
                    ? Optional.empty()
                    : refusal(pass, "its key has not signed for " + address);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return refusal(pass, String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> refusal(Pass pass, String why) {
        return Optional.of("the certificate does not prove the name " + pass.name() + ": " + why
                + ". An operator can create one with: akkord certs --user " + pass.name());
    }

    private static byte[] signed(String address) {
        return ("Akkord client at " + address).getBytes(StandardCharsets.UTF_8);
    }
}
