package io.akkord.cluster.check;

import io.akkord.actors.node.NodeSettings;
import io.akkord.cluster.settings.Endpoint;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.HttpSettings;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.cluster.tls.TlsMaterial;
import io.akkord.execution.handshake.NodeAddresses;
import io.akkord.execution.transfer.PortRange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks the address, ports and certificate by which others will connect to this process. */
public final class LocalEndpointCheck {

    private final NodePlan plan;
    private final Endpoint control;
    private final NodeSettings.Transfer transfer;

    public LocalEndpointCheck(NodePlan plan) {
        this.plan = plan;
        this.control = Endpoint.of(plan.config());
        this.transfer = plan.settings().transfer();
    }

    /** Empty without TLS. */
    public Optional<Finding> certificate() {
        return SettingsReader.tls(plan.config()).map(Supplier::get).map(this::certificate);
    }

    private Finding certificate(TlsMaterial material) {
        String host = control.known().host();
        return material.misfit(host)
                .map(Check.CERTIFICATE::failed)
                .orElseGet(() -> material.endsSoon(Instant.now())
                        ? Check.CERTIFICATE.warning(material.warning())
                        : Check.CERTIFICATE.ok("for " + host + ", until " + material.end()));
    }

    /** Empty if the addresses to listen on are this machine's. */
    public Optional<Finding> foreignAddress() {
        return Stream.of(control.bound().host(), transfer.host())
                .distinct()
                .filter(host -> !isOwn(host))
                .findFirst()
                .map(host -> Check.LISTEN.failed("the node cannot listen on " + host
                        + ", which is not an address of this machine. Give --host or akkord.host one of "
                        + addresses()));
    }

    private static boolean isOwn(String host) {
        try {
            tryPort(host, 0);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static List<String> addresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLinkLocalAddress())
                    .map(InetAddress::getHostAddress)
                    .map(address -> address.replaceFirst("%.*", ""))
                    .sorted()
                    .toList();
        } catch (SocketException e) {
            return List.of();
        }
    }

    /** Takes both ports of a node for a moment. */
    public Finding listen() {
        return foreignAddress().orElseGet(this::ports);
    }

    private Finding ports() {
        PortRange range = transfer.range();
        HostPort bound = control.bound();
        try (ServerSocket first = range.listen(bound.port(), port -> open(bound.host(), port))) {
            try (ServerSocket second = range.listen(transfer.port(), port -> open(transfer.host(), port))) {
                return Check.LISTEN.ok("the ports " + first.getLocalPort() + " and " + second.getLocalPort() + " of "
                        + bound.host() + " are free");
            } catch (IOException e) {
                return Check.LISTEN.failed(transfer.cannotListen(e));
            }
        } catch (IOException e) {
            return Check.LISTEN.failed(cannotListen(e));
        }
    }

    /** Takes the HTTP port for a moment; empty if the node opens none. */
    public Optional<Finding> http() {
        return HttpSettings.read(plan.config()).map(HttpSettings::address).map(LocalEndpointCheck::http);
    }

    private static Finding http(InetSocketAddress address) {
        HostPort at = new HostPort(address.getHostString(), address.getPort());
        try {
            tryPort(at.host(), at.port());
            return Check.LISTEN.ok(at + " is free for HTTP");
        } catch (IOException e) {
            return Check.LISTEN.failed("the node cannot serve HTTP on " + at + ": " + e.getMessage()
                    + "; choose another port with --http, or another address with akkord.http.host");
        }
    }

    /** Why the port for control messages is not to be had, and what to do. */
    public String cannotListen(Exception why) {
        HostPort bound = control.bound();
        return foreignAddress()
                .map(Finding::text)
                .orElseGet(() -> "the node cannot listen on " + (bound.port() == 0 ? bound.host() : bound) + ": "
                        + why.getMessage() + "; " + transfer.range().remedy("--port", bound.port()));
    }

    /** @throws IOException if nobody could listen there just now */
    public static void tryPort(String host, int port) throws IOException {
        open(host, port).close();
    }

    private static ServerSocket open(String host, int port) throws IOException {
        ServerSocket socket = new ServerSocket();
        try {
            socket.bind(NodeAddresses.of(host, port));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
