package io.akkord.cluster.check;

import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.cluster.check.ProbeResult.Outcome;
import io.akkord.cluster.settings.Endpoint;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Units;
import io.akkord.cluster.tls.AnsweringEngine;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.NodeAddresses;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLHandshakeException;

/**
 * Connects to coordinators as nodes and clients do, step by step, and asks who they are. Akka would try in silence until something
 * times out. Safe for use by several threads.
 */
public final class CoordinatorProbe {

    /** How long an answer may take unless somebody says otherwise. */
    public static final Duration PATIENCE = Duration.ofSeconds(5);

    private final NodePlan plan;
    private final Handshake handshake;
    private final boolean hasAddress;
    private final Duration patience;

    private CoordinatorProbe(NodePlan plan, boolean hasAddress, Duration patience) {
        this.plan = plan;
        this.handshake = plan.settings().transfer().handshake();
        this.hasAddress = hasAddress;
        this.patience = patience;
    }

    public static CoordinatorProbe ofNode(NodePlan plan, Duration patience) {
        return new CoordinatorProbe(plan, true, patience);
    }

    /** Of a client, which takes its address from the visit. */
    public static CoordinatorProbe ofClient(NodePlan plan) {
        return new CoordinatorProbe(plan, false, PATIENCE);
    }

    /** The visit to whichever of them lets this process in first; if none does, that which came furthest. */
    public ProbeResult best(List<HostPort> coordinators) {
        List<CompletableFuture<ProbeResult>> visits = begin(coordinators);
        CompletableFuture<ProbeResult> admitted = new CompletableFuture<>();
        CompletableFuture<?>[] all = visits.stream()
                .map(visit -> visit.thenApply(ended -> ended.outcome() == Outcome.ADMITTED && admitted.complete(ended)))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.anyOf(admitted, CompletableFuture.allOf(all)).join();
        return admitted.isDone()
                ? admitted.join()
                : Collections.max(ended(visits), Comparator.comparing(ProbeResult::outcome));
    }

    /** Visits all of them at the same time. */
    public List<ProbeResult> all(List<HostPort> coordinators) {
        return ended(begin(coordinators));
    }

    private static List<ProbeResult> ended(List<CompletableFuture<ProbeResult>> visits) {
        return visits.stream().map(CompletableFuture::join).toList();
    }

    private List<CompletableFuture<ProbeResult>> begin(List<HostPort> coordinators) {
        handshake.prepare();
        return coordinators.stream()
                .map(at ->
                        CompletableFuture.supplyAsync(() -> visit(at), DaemonThreads.virtualExecutor("akkord-check")))
                .toList();
    }

    ProbeResult visit(HostPort at) {
        ProbeResult visit = new ProbeResult(at);
        try (Socket socket = new Socket()) {
            if (connect(visit, socket) && enter(visit, socket)) {
                compare(visit);
            }
        } catch (IOException e) {
            // It did not close; all that counts is known.
        }
        return visit;
    }

    private boolean connect(ProbeResult visit, Socket socket) {
        HostPort at = visit.coordinator();
        InetSocketAddress address = NodeAddresses.of(at.host(), at.port());
        if (!visit.note(name(at, address), Outcome.NO_ANSWER)) {
            return false;
        }
        try {
            socket.setSoTimeout(Math.toIntExact(patience.toMillis()));
            socket.setTcpNoDelay(true);
            socket.connect(address, Math.toIntExact(connectPatience().toMillis()));
        } catch (IOException e) {
            return visit.note(unreached(at, e), isRefusal(e) ? Outcome.NOBODY_LISTENS : Outcome.NO_ANSWER);
        }
        if (!socket.getLocalAddress().equals(address.getAddress())
                && !address.getAddress().isLoopbackAddress()) {
            visit.cameFrom(socket.getLocalAddress());
        }
        return visit.note(address(visit), Outcome.REFUSED)
                && visit.note(Check.PORT.ok(at + " accepts connections"), Outcome.REFUSED);
    }

    /** The kernel answers that, however busy the process is. */
    private Duration connectPatience() {
        return patience.multipliedBy(2).dividedBy(5);
    }

    private static Finding name(HostPort at, InetSocketAddress address) {
        return address.isUnresolved()
                ? Check.NAME.failed("this machine cannot resolve the name " + at.host()
                        + ". Correct it in --join or --cluster, or enter it in DNS or /etc/hosts")
                : Check.NAME.ok(at.host() + " is " + address.getAddress().getHostAddress());
    }

    private Finding address(ProbeResult visit) {
        InetAddress own = visit.ownAddress();
        String host = Endpoint.of(plan.config()).known().host();
        InetAddress known = NodeAddresses.of(host, 0).getAddress();
        if (hasAddress && !own.isLoopbackAddress() && known != null && known.isLoopbackAddress()) {
            return Check.ADDRESS.failed("this node listens on " + host + ", which the coordinator on another machine, "
                    + visit.coordinator() + ", cannot reach. Start it with --host " + own.getHostAddress()
                    + " and --certs DIR");
        }
        return Check.ADDRESS.ok(visit.coordinator().host() + " is reached from " + own.getHostAddress());
    }

    private static boolean isRefusal(IOException e) {
        return e instanceof ConnectException && !String.valueOf(e.getMessage()).contains("unreachable");
    }

    private Finding unreached(HostPort at, IOException e) {
        if (isRefusal(e)) {
            return Check.PORT.failed(
                    "nothing listens at " + at + ". Start a coordinator there with \"akkord node --role"
                            + " coordinator\", and for other machines with --host and --certs; or correct --join or --cluster");
        }
        return e instanceof SocketTimeoutException
                ? Check.PORT.failed(at + " does not answer in " + Units.show(connectPatience())
                        + ": a firewall drops the connection, or the machine is down. Open the port " + at.port()
                        + " there for this machine")
                : Check.ADDRESS.failed("there is no route to " + at + " (" + e.getMessage()
                        + "). Correct the address, or check the routes and firewalls between the machines");
    }

    private boolean enter(ProbeResult visit, Socket socket) {
        HostPort at = visit.coordinator();
        HandshakeCheck admission = new HandshakeCheck(visit, handshake.encrypts(), patience);
        try {
            ask(visit, handshake.connect(socket, at.host(), at.port()));
        } catch (IOException e) {
            admission.failed(e);
            return false;
        }
        admission.passed();
        return true;
    }

    /** By TLS 1.3 the end that connects hears only now that its own certificate is refused. */
    private static void ask(ProbeResult visit, Socket socket) throws SSLHandshakeException, SocketTimeoutException {
        try {
            long asked = System.currentTimeMillis();
            socket.getOutputStream().write(AnsweringEngine.QUESTION.getBytes(StandardCharsets.US_ASCII));
            String line = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .readLine();
            long heard = System.currentTimeMillis();
            Optional.ofNullable(line).flatMap(Greeting::parse).ifPresent(its -> visit.greeted(its, asked, heard));
            socket.close();
        } catch (SSLHandshakeException | SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            // A node of an earlier release hangs up.
        }
    }

    private void compare(ProbeResult visit) {
        HostPort at = visit.coordinator();
        List<Finding> findings = visit.greeting()
                .map(its -> List.of(clusterName(at, its), joinAddress(at, its), version(at, its)))
                .orElseGet(() -> List.of(visit.untold(Check.CLUSTER_NAME)));
        for (Finding finding : findings) {
            if (!visit.note(finding, Outcome.REFUSED)) {
                return;
            }
        }
    }

    private Finding clusterName(HostPort at, Greeting its) {
        return its.cluster().equals(plan.name())
                ? Check.CLUSTER_NAME.ok(at + " belongs to the cluster " + plan.name())
                : Check.CLUSTER_NAME.failed("the cluster at " + at + " is called " + its.cluster()
                        + ", but akkord.name is " + plan.name() + " here. Give --set akkord.name=" + its.cluster()
                        + ", or the address of another cluster");
    }

    private static Finding joinAddress(HostPort at, Greeting its) {
        return its.address().equals(at)
                ? Check.JOIN_ADDRESS.ok(at + " is its own address")
                : Check.JOIN_ADDRESS.failed("the coordinator at " + at + " calls itself " + its.address()
                        + ", and accepts messages only at that address. Write " + its.address()
                        + " in --join or --cluster, or start it with --host " + at.host());
    }

    private Finding version(HostPort at, Greeting its) {
        return VersionAnnouncement.build(plan.config())
                .refusal("this program", "the cluster at " + at, its.build())
                .map(Check.VERSION::failed)
                .orElseGet(() -> Check.VERSION.ok(at + " is " + its.build()));
    }

    /** Whether the channel for large results lets this process in. */
    public Finding transferPort(ProbeResult visit) {
        Optional<HostPort> port = visit.greeting().flatMap(Greeting::transfer);
        if (port.isEmpty()) {
            return visit.untold(Check.TRANSFER_PORT);
        }
        HostPort at = port.get();
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(Math.toIntExact(patience.toMillis()));
            socket.connect(
                    NodeAddresses.of(at.host(), at.port()),
                    Math.toIntExact(connectPatience().toMillis()));
            handshake.connect(socket, at.host(), at.port()).close();
            return Check.TRANSFER_PORT.ok(at + " accepts connections");
        } catch (IOException e) {
            return Check.TRANSFER_PORT.failed(
                    "the coordinator " + visit.coordinator() + " serves large results at " + at
                            + ", which cannot be reached (" + e.getMessage()
                            + "). Give all nodes an akkord.port-range, and open it in the firewall");
        }
    }

    /** Whether what has this node's port is the node of these settings, started earlier. */
    public boolean findsItselfRunning() {
        HostPort own = Endpoint.of(plan.config()).known();
        return own.port() != 0
                && visit(own).greeting().flatMap(Greeting::node).equals(Optional.of(Greeter.identity(plan)));
    }
}
