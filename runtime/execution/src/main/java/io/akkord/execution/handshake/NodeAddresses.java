package io.akkord.execution.handshake;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves the host names of nodes. The name of a Kubernetes pod, such as {@code 10-1-2-3.graphs.pod.cluster.local}, spells its
 * address, so no name server is asked for it: some clusters have no such records. TLS still compares the name with the certificate.
 */
public final class NodeAddresses {
    /** Names directly below this domain spell their addresses too, so that one certificate covers replicas on any network. */
    public static final String DOMAIN = "akkord.internal";

    private static final Pattern POD =
            Pattern.compile("([0-9a-f-]+)\\.(?:[a-z0-9-]+\\.pod\\..+|" + Pattern.quote(DOMAIN) + ")");
    private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(?:-" + OCTET + "){3}");

    private NodeAddresses() {}

    /** Returns the socket address, which is unresolved if the host is unknown. */
    public static InetSocketAddress of(String host, int port) {
        return ofPod(host)
                .map(address -> new InetSocketAddress(address, port))
                .orElseGet(() -> new InetSocketAddress(host, port));
    }

    /** Returns the address that the name of a pod spells, or nothing for any other name. It never blocks. */
    public static Optional<InetAddress> ofPod(String host) {
        Matcher pod = POD.matcher(host);
        if (!pod.matches()) {
            return Optional.empty();
        }
        String dashed = pod.group(1);
        String literal =
                IPV4.matcher(dashed).matches() ? dashed.replace('-', '.') : "[" + dashed.replace('-', ':') + "]";
        try {
            return Optional.of(InetAddress.getByAddress(
                    host, InetAddress.getByName(literal).getAddress()));
        } catch (UnknownHostException noAddress) {
            return Optional.empty();
        }
    }
}
