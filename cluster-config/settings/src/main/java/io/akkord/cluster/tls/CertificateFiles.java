package io.akkord.cluster.tls;

import io.akkord.api.AkkordException;
import io.akkord.api.SettingsException;
import io.akkord.api.internal.os.OpenFiles;
import io.akkord.api.internal.os.OwnerOnly;
import io.akkord.cluster.tls.Issuing.Certified;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the PEM files of a node: a private authority ({@code ca.pem}, {@code ca-key.pem}) and a certificate signed by it
 * ({@code node.pem}, {@code node-key.pem}) for the names and addresses of one or several nodes. Keys are on the curve
 * P-256 and readable by their owner only.
 */
public final class CertificateFiles {

    static final String AUTHORITY = "ca.pem";
    static final String AUTHORITY_KEY = "ca-key.pem";
    static final String NODE = "node.pem";
    static final String NODE_KEY = "node-key.pem";

    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");
    private static final String NODE_SUBJECT = "CN=Akkord node";
    private static final Duration NODE_LASTS = Duration.ofDays(825);

    private CertificateFiles() {}

    /**
     * Makes the files.
     *
     * @param out directory to make them in; none of them may be there
     * @param hosts names and addresses by which the nodes are reached; those of loopback are added
     * @param authority directory of an authority made before, to sign with; empty for a new one
     */
    public static void make(Path out, List<String> hosts, Optional<Path> authority) {
        make(out, hosts, authority, NODE_LASTS);
    }

    /**
     * As above, with a node's certificate that is about to end.
     *
     * @param left so long it is still valid, at most as long as any other
     */
    public static void make(Path out, List<String> hosts, Optional<Path> authority, Duration left) {
        make(out, NODE_SUBJECT, hosts, authority, left);
    }

    /**
     * As above, for the commands and programs of a user, who is known by it.
     *
     * @param hosts from which the user connects
     */
    public static void makeForUser(Path out, String user, List<String> hosts, Path authority) {
        make(out, UserCertificates.subject(user), hosts, Optional.of(authority), NODE_LASTS);
    }

    private static void make(Path out, String subject, List<String> hosts, Optional<Path> authority, Duration left) {
        try {
            OwnerOnly.directory(out);
            refuseToOverwrite(out);
            Certified signer = authority.isPresent() ? readAuthority(authority.get()) : Issuing.authority();
            Certified node =
                    Issuing.node(signer, subject, names(hosts), Instant.now().plus(left), NODE_LASTS);
            Files.writeString(out.resolve(AUTHORITY), Pem.certificate(signer.certificate()));
            Files.writeString(out.resolve(NODE), Pem.certificate(node.certificate()));
            OwnerOnly.write(out.resolve(NODE_KEY), Pem.key(node.key()));
            if (authority.isEmpty()) {
                OwnerOnly.write(out.resolve(AUTHORITY_KEY), Pem.key(signer.key()));
            }
        } catch (NoClassDefFoundError e) {
            throw new AkkordException(
                    "certificates are created with Bouncy Castle; add the dependency org.bouncycastle:bcpkix-jdk18on, or use the akkord command",
                    e);
        } catch (IOException e) {
            throw new UncheckedIOException("the certificates cannot be written to " + out + ": " + e.getMessage(), e);
        } catch (GeneralSecurityException e) {
            throw new AkkordException("the certificates cannot be created: " + e.getMessage(), e);
        }
    }

    /**
     * Puts a new certificate and key for the same names in the place of those that are there. Nodes that run take them
     * for the connections that follow.
     *
     * @param out directory of the certificate
     * @param hosts names and addresses in place of those of the old one; empty for the same
     * @param authority directory with {@code ca.pem} and {@code ca-key.pem}
     */
    public static void renew(Path out, List<String> hosts, Path authority) {
        renew(out, hosts, authority, NODE_LASTS);
    }

    /**
     * As above, with a certificate that is about to end.
     *
     * @param left so long it is still valid
     */
    public static void renew(Path out, List<String> hosts, Path authority, Duration left) {
        Path fresh = out.resolve("new-" + ProcessHandle.current().pid());
        try {
            X509Certificate old = Pem.certificates(out.resolve(NODE)).getFirst();
            List<String> names = hosts.isEmpty() ? CertificateNames.of(old).all() : hosts;
            String subject =
                    UserCertificates.userOf(old).map(UserCertificates::subject).orElse(NODE_SUBJECT);
            try {
                make(fresh, subject, names, Optional.of(authority), left);
                // Between the two, nodes keep what they have read.
                for (String name : List.of(NODE_KEY, NODE)) {
                    OpenFiles.move(fresh.resolve(name), out.resolve(name));
                }
            } finally {
                for (String name : List.of(AUTHORITY, NODE, NODE_KEY, "")) {
                    Files.deleteIfExists(fresh.resolve(name));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the certificate in " + out + " cannot be renewed: " + e.getMessage(), e);
        }
    }

    /** How to come to a new certificate in the place of this one. */
    static String renewal(Path certificate) {
        Path directory = certificate.toAbsolutePath().resolveSibling("");
        if (!certificate.endsWith(NODE)) {
            return "put it in the same place";
        }
        String command = "akkord certs --renew --out " + directory;
        return Files.exists(directory.resolve(AUTHORITY_KEY))
                ? command
                : command + " --ca DIR, where DIR has the authority's " + AUTHORITY_KEY;
    }

    private static void refuseToOverwrite(Path out) {
        for (String name : List.of(AUTHORITY, AUTHORITY_KEY, NODE, NODE_KEY)) {
            if (Files.exists(out.resolve(name))) {
                throw new SettingsException(out.resolve(name) + " already exists, and nodes may use it."
                        + " Give another directory, or delete it first");
            }
        }
    }

    private static Certified readAuthority(Path directory) {
        if (!Files.exists(directory.resolve(AUTHORITY_KEY))) {
            throw new SettingsException("there is no " + AUTHORITY_KEY + " in " + directory
                    + ", and nothing can be signed without it; name the directory that has it with --ca DIR");
        }
        X509Certificate own = Pem.certificates(directory.resolve(AUTHORITY)).getFirst();
        return new Certified(
                own,
                Pem.key(directory.resolve(AUTHORITY_KEY), own.getPublicKey().getAlgorithm()));
    }

    private static Set<String> names(List<String> hosts) {
        Set<String> all = new LinkedHashSet<>(hosts);
        all.addAll(LOOPBACK);
        for (String host : all) {
            if (!host.matches("(\\*\\.)?[A-Za-z0-9.:_-]+")) {
                throw new SettingsException("\"" + host + "\" is neither a host name nor an IP address");
            }
        }
        return all;
    }
}
