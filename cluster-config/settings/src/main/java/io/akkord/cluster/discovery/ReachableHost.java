package io.akkord.cluster.discovery;

import io.akkord.api.SettingsException;
import io.akkord.execution.handshake.NodeAddresses;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses the name by which other nodes reach this one, from those that its certificate covers. */
public final class ReachableHost {

    private static final Pattern FIRST_SERVER = Pattern.compile("//(\\[[^]]+]|[^:,/]+)");

    private ReachableHost() {}

    /**
     * Returns the address from which this machine reaches the database, or a name that spells it. If the database is on this
     * machine, as a pooler often is, the addresses of the network interfaces are tried.
     */
    public static Optional<String> of(String databaseUrl, List<String> certifiedNames) {
        return Stream.concat(towards(databaseUrl).stream(), ofInterfaces())
                .filter(address ->
                        !address.isLoopbackAddress() && !address.isLinkLocalAddress() && !address.isAnyLocalAddress())
                .flatMap(address -> nameOf(address, certifiedNames).stream())
                .findFirst();
    }

    static Optional<String> nameOf(InetAddress address, List<String> certifiedNames) {
        String literal = address.getHostAddress().replaceFirst("%.*", "");
        return certifiedNames.stream()
                .map(name -> name.replace("*", literal.replaceAll("[.:]", "-")))
                .filter(name ->
                        name.equals(literal) || NodeAddresses.ofPod(name).equals(Optional.of(address)))
                .findFirst();
    }

    /** Connecting a datagram socket selects a route and sends nothing. */
    private static Optional<InetAddress> towards(String databaseUrl) {
        Matcher server = FIRST_SERVER.matcher(databaseUrl);
        if (!server.find()) {
            return Optional.empty();
        }
        try (DatagramSocket socket = new DatagramSocket(null)) {
            socket.connect(new InetSocketAddress(server.group(1), 5432));
            return Optional.ofNullable(socket.getLocalAddress());
        } catch (IOException noRoute) {
            return Optional.empty();
        }
    }

    private static Stream<InetAddress> ofInterfaces() {
        try {
            return NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .flatMap(NetworkInterface::inetAddresses)
                    .sorted(Comparator.comparing(address -> !(address instanceof Inet4Address)));
        } catch (IOException e) {
            throw new SettingsException(
                    "the addresses of this machine are unknown (" + e.getMessage() + "); set akkord.host");
        }
    }
}
