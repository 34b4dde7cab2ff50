package io.akkord.cluster.discovery;

import com.typesafe.config.Config;
import io.akkord.api.SettingsException;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Where addresses change, tells a process its own and those of the coordinators. Found by {@link ServiceLoader}: other programs
 * do without its libraries.
 */
public interface Discovery {

    /**
     * Empty if {@code akkord.discovery.method} is {@code none}.
     *
     * @throws SettingsException if its module is missing
     */
    static Optional<Discovery> of(String method) {
        if (method.equals("none")) {
            return Optional.empty();
        }
        Optional<Discovery> found = ServiceLoader.load(Discovery.class, Discovery.class.getClassLoader())
                .findFirst();
        if (found.isEmpty()) {
            throw new SettingsException("akkord.discovery.method is " + method
                    + ", which is not on the class path; add the dependency io.akkord:akkord-" + method);
        }
        return found;
    }

    /** The name by which others reach this process. */
    String host(Config config);

    /**
     * Asks for the coordinators of this moment as {@code host:port}, at least one, whether they are members yet or not. Blocks.
     *
     * @throws io.akkord.api.ClusterUnavailableException if there is no answer, or no coordinator
     */
    List<String> coordinators(Config config);
}
