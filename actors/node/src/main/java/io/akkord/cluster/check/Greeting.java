package io.akkord.cluster.check;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import io.akkord.api.SettingsException;
import io.akkord.cluster.settings.HostPort;
import io.akkord.core.message.Build;
import io.akkord.execution.checkpoint.StoreMarker;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What a node says of itself to whoever it has let in and asks: one line of JSON. Builds of any protocol read it, so fields may be
 * added, and none may change.
 *
 * @param cluster its {@code akkord.name}
 * @param address the only one under which it takes messages
 * @param millis its clock
 * @param servesRows whether its database holds results
 */
record Greeting(
        String cluster,
        HostPort address,
        Build build,
        long millis,
        Optional<HostPort> transfer,
        Optional<UUID> node,
        Optional<StoreMarker> marker,
        Optional<Boolean> servesRows) {

    byte[] toLine() {
        Map<String, Object> fields = new HashMap<>(Map.of(
                "cluster", cluster,
                "address", address.toString(),
                "protocol", build.protocol(),
                "release", build.release(),
                "millis", millis));
        transfer.ifPresent(at -> fields.put("transfer", at.toString()));
        node.ifPresent(id -> fields.put("node", id.toString()));
        marker.ifPresent(placed -> fields.put(
                "marker", List.of(placed.node().toString(), placed.start().toString())));
        servesRows.ifPresent(serves -> fields.put("rows", serves));
        String json = ConfigFactory.parseMap(fields).root().render(ConfigRenderOptions.concise());
        return (json + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Empty if the line is no whole greeting. */
    static Optional<Greeting> parse(String line) {
        try {
            Config fields = ConfigFactory.parseString(
                    line, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON));
            return Optional.of(new Greeting(
                    fields.getString("cluster"),
                    HostPort.parse(fields.getString("address")),
                    new Build(fields.getInt("protocol"), fields.getString("release")),
                    fields.getLong("millis"),
                    present(fields, "transfer").map(fields::getString).map(HostPort::parse),
                    present(fields, "node").map(fields::getString).map(UUID::fromString),
                    present(fields, "marker")
                            .map(fields::getStringList)
                            .map(ids -> new StoreMarker(UUID.fromString(ids.get(0)), UUID.fromString(ids.get(1)))),
                    present(fields, "rows").map(fields::getBoolean)));
        } catch (ConfigException | SettingsException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> present(Config fields, String name) {
        return Optional.of(name).filter(fields::hasPath);
    }
}
