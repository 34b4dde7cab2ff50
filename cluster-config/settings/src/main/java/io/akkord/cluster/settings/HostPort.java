package io.akkord.cluster.settings;

import io.akkord.api.SettingsException;
import io.akkord.api.internal.Redaction;

/**
 * Holds the network address of a node. The string form encloses IPv6 addresses in brackets, as in {@code [::1]:2551}.
 *
 * @param host a host name or an IP address, without brackets
 * @param port the TCP port
 */
public record HostPort(String host, int port) {

    /**
     * Parses an address of the form {@code host:port}.
     *
     * @throws SettingsException if the address is malformed, or if the port is not between 1 and 65,535
     */
    public static HostPort parse(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? text : text.substring(0, colon);
        boolean brackets = host.startsWith("[") && host.endsWith("]");
        String bare = brackets ? host.substring(1, host.length() - 1) : host;
        boolean wellFormed = colon > 0 && !bare.isBlank() && (brackets || !bare.contains(":"));
        int port = wellFormed ? port(text.substring(colon + 1)) : -1;
        if (port < 1) {
            throw new SettingsException("the address \"" + Redaction.value(text)
                    + "\" is not host:port with a port from 1 to 65,535, such as 127.0.0.1:2551");
        }
        return new HostPort(bare, port);
    }

    private static int port(String digits) {
        if (!digits.matches("[0-9]{1,5}")) {
            return -1;
        }
        int port = Integer.parseInt(digits);
        return port <= 65_535 ? port : -1;
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
