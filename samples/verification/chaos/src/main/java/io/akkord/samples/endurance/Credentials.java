package io.akkord.samples.endurance;

import io.akkord.cluster.tls.CertificateFiles;
import io.akkord.cluster.tls.Tokens;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Short-lived certificates and two users: the shop, which has a token, and the analyst, who has a certificate and a quota. */
final class Credentials {

    static final int RENEWAL_SECONDS = 90;
    private static final Duration LIFETIME = Duration.ofMinutes(4);

    private final Path nodes;
    private final Path analyst;
    private final Path token;
    private final String tokenHash;

    Credentials(Path directory) {
        this.nodes = directory.resolve("certs");
        this.analyst = directory.resolve("analyst");
        this.token = directory.resolve("shop.token");
        CertificateFiles.make(nodes, List.of(), Optional.empty());
        CertificateFiles.makeForUser(analyst, "analyst", List.of(), nodes);
        this.tokenHash = Tokens.make("shop", token);
        renew();
    }

    void renew() {
        CertificateFiles.renew(nodes, List.of(), nodes, LIFETIME);
        CertificateFiles.renew(analyst, List.of(), nodes, LIFETIME);
    }

    /** Returns the nodes' settings in HOCON. */
    String settings() {
        return """
                akkord.tls { enabled = on, directory = "%s" }
                akkord.access.users {
                  shop { right = submitter, tokens = ["%s"] }
                  analyst { right = submitter, slots = 4 }
                }
                """.formatted(nodes, tokenHash);
    }

    /** Returns the settings of the shop's clients. */
    Map<String, String> shop() {
        return Map.of(
                "akkord.tls.enabled",
                "on",
                "akkord.tls.directory",
                nodes.toString(),
                "akkord.access.token-file",
                token.toString());
    }

    /** Returns the directory of the analyst's certificate. */
    String analyst() {
        return analyst.toString();
    }
}
