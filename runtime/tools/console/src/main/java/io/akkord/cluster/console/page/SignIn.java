package io.akkord.cluster.console.page;

import io.akkord.actors.client.ClusterAdmin;
import io.akkord.actors.client.ClusterSession;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Results;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.cluster.console.run.GraphSource;
import io.akkord.cluster.http.server.Exchange;
import io.akkord.cluster.tls.Tokens;
import io.akkord.core.access.Pass;
import io.akkord.core.access.Right;
import io.akkord.execution.handshake.ClusterSecret;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Finds out who has sent a request. It carries a user's token in a header, which the cluster checks, or the console's key in its
 * address. There is no cookie, so a browser adds no credential to the requests of other sites. Safe for use by several threads.
 */
final class SignIn {
    private static final String BEARER = "Bearer ";
    private static final Duration BELIEVED = Duration.ofSeconds(10);

    /** Each wrong token is a line in the audit trail, so strangers may try only so many in a second. */
    private static final int UNKNOWN_TOKENS_A_SECOND = 5;

    /**
     * Somebody who may look at the console.
     *
     * @param pass empty for a holder of the key
     * @param hasFullAccess whether they may read values and logs, and ask the cluster for actions
     */
    record Visitor(Optional<Pass> pass, Right right, boolean hasFullAccess) {}

    private record Checked(Right right, long nanos) {}

    private final String key = HexFormat.of().formatHex(ClusterSecret.random(), 0, 16);
    private final GraphSource source;
    private final boolean keyHasFullAccess;
    private final Map<Pass, Checked> accepted = new ConcurrentHashMap<>();
    private long second;
    private int unknownTokens;

    SignIn(GraphSource source, boolean keyHasFullAccess) {
        this.source = source;
        this.keyHasFullAccess = keyHasFullAccess;
    }

    String key() {
        return key;
    }

    /** @throws GraphRejectedException if the request has no valid credential */
    Visitor visitor(Exchange exchange) {
        Optional<String> token = exchange.header("Authorization").filter(header -> header.startsWith(BEARER));
        if (token.isPresent()) {
            Pass pass = Tokens.parse(token.get().substring(BEARER.length()))
                    .orElseThrow(() -> new GraphRejectedException(
                            "this is not a token; give the line NAME:DIGITS from the file that akkord token wrote"));
            return new Visitor(Optional.of(pass), check(pass), true);
        }
        byte[] given = exchange.parameters().getOrDefault("key", "").getBytes(StandardCharsets.UTF_8);
        if (!exchange.isTrusted()) {
            throw new GraphRejectedException(
                    "the key needs a client certificate on this port; sign in with a token instead");
        } else if (!MessageDigest.isEqual(given, key.getBytes(StandardCharsets.UTF_8))) {
            throw new GraphRejectedException(
                    "the key in this address is not valid for this console; open the address that the"
                            + " console printed, or sign in with a token");
        }
        return new Visitor(Optional.empty(), Right.VIEWER, keyHasFullAccess);
    }

    private Right check(Pass pass) {
        Checked known = accepted.get(pass);
        if (known == null) {
            countUnknown();
        } else if (System.nanoTime() - known.nanos() < BELIEVED.toNanos()) {
            return known.right();
        }
        ClusterAdmin admin = cluster().admin();
        // The server has few threads, and they must not wait for a cluster that is away.
        CompletableFuture<Optional<Right>> answer = CompletableFuture.supplyAsync(
                () -> Optional.of(admin.identify(pass)), DaemonThreads.virtualExecutor("akkord-console"));
        Right right = Results.await(
                        Delays.completeOnTimeout(answer, Optional.empty(), BELIEVED.toSeconds() / 2, TimeUnit.SECONDS))
                .orElseThrow(() -> new ClusterUnavailableException("no coordinator answers"));
        accepted.put(pass, new Checked(right, System.nanoTime()));
        return right;
    }

    private synchronized void countUnknown() {
        long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
        unknownTokens = now == second ? unknownTokens + 1 : 1;
        second = now;
        if (unknownTokens > UNKNOWN_TOKENS_A_SECOND) {
            throw new ClusterUnavailableException("too many people are signing in; try again in a moment");
        }
    }

    /** The session through which a visitor with full access acts. */
    ClusterSession sessionOf(Visitor visitor) {
        return visitor.pass().map(cluster()::onBehalfOf).orElseGet(this::cluster);
    }

    private ClusterSession cluster() {
        return source.session()
                .orElseThrow(() -> new GraphRejectedException(
                        "this console shows a closed journal, which has no users and cannot be changed"));
    }
}
