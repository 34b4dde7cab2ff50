package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import io.akkord.api.SettingsException;
import io.akkord.cluster.tls.TlsMaterial;
import io.akkord.execution.handshake.NodeAddresses;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The HTTP port of a node.
 *
 * @param address on loopback unless there is TLS; its port is 0 for any free one
 * @param tls the cluster's, if it has certificates
 */
public record HttpSettings(InetSocketAddress address, Optional<Supplier<TlsMaterial>> tls) {
    static final String OFF = "off";

    /**
     * Empty if the node opens none.
     *
     * @throws SettingsException naming the place, the key, the value and what is allowed
     */
    public static Optional<HttpSettings> read(Config config) {
        CheckedConfig checked = new CheckedConfig(config);
        String port = checked.text(SettingTable.HTTP_PORT);
        if (port.equals(OFF)) {
            return Optional.empty();
        }
        if (!port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65_535) {
            throw checked.refuse(SettingTable.HTTP_PORT);
        }
        String host = checked.text(SettingTable.HTTP_HOST);
        InetSocketAddress address = NodeAddresses.of(host, Integer.parseInt(port));
        String given =
                SettingTable.HTTP_HOST.path() + " is " + host + " (" + checked.origin(SettingTable.HTTP_HOST) + ")";
        if (address.isUnresolved()) {
            throw new SettingsException(given + ", a name that this machine cannot resolve");
        }
        Optional<Supplier<TlsMaterial>> tls = SettingsReader.tls(config);
        if (tls.isEmpty() && !address.getAddress().isLoopbackAddress()) {
            throw new SettingsException(given + ", which other machines can reach, and TLS is off: everybody could read"
                    + " what runs here. Use 127.0.0.1, or create certificates with \"akkord certs\""
                    + " and start with --certs");
        }
        return Optional.of(new HttpSettings(address, tls));
    }
}
