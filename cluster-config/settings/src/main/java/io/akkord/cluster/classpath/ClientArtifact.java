package io.akkord.cluster.classpath;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.SettingsException;

/** The class path of a program whose only dependency of ours is {@code akkord-client}. */
public final class ClientArtifact {

    private static final String SETTINGS = "akkord/client-only.conf";
    private static final ClassLoader CLASSES = ClientArtifact.class.getClassLoader();

    /** The command line tells that the whole of Akkord is there too; Akka's modules may be the program's own. */
    public static final boolean IS_ALONE =
            CLASSES.getResource(SETTINGS) != null && CLASSES.getResource("io/akkord/cluster/cli/Main.class") == null;

    private ClientArtifact() {}

    /**
     * Refuses to start a node with it.
     *
     * @param call what the program has called
     */
    public static void refuse(String call) {
        if (IS_ALONE) {
            throw new SettingsException(
                    call
                            + " starts a node, and akkord-client has only what Akkord.connect() and Akkord.inline() need; depend on io.akkord:akkord instead");
        }
    }

    /** What wins over the profile. */
    public static Config settings() {
        return IS_ALONE ? ConfigFactory.parseResources(CLASSES, SETTINGS) : ConfigFactory.empty();
    }
}
