package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import io.akkord.api.SettingsException;
import io.akkord.cluster.classpath.ClientArtifact;
import java.util.List;

/** The defaults that Akkord and its libraries ship, each in a {@code reference.conf} in its jar. */
final class ShippedDefaults {

    /** Of each file that ours refer to, something. */
    private static final List<String> PARTS = List.of(
            "akkord.name",
            "akkord.dispatchers",
            "akka.actor",
            "akka.remote",
            "akka.cluster",
            "akka.persistence",
            "akka.actor.serializers.akkord-cbor",
            "akka.actor.serializers.akkord-journal");

    private static final List<String> OF_NODES = List.of("akka.cluster", "akka.persistence");

    private ShippedDefaults() {}

    /**
     * Refuses a class path that lacks some of them.
     *
     * @throws SettingsException if a part is missing
     */
    static void requireComplete(Config reference) {
        for (String part : PARTS) {
            if (!reference.hasPathOrNull(part) && !(ClientArtifact.IS_ALONE && OF_NODES.contains(part))) {
                throw new SettingsException(
                        "the defaults of " + part + " are not on the class path. Probably this program's"
                                + " jar was merged from other jars and kept only one reference.conf: it"
                                + " needs all of them, concatenated. The shade plugin does that with an"
                                + " AppendingTransformer for reference.conf");
            }
        }
    }
}
