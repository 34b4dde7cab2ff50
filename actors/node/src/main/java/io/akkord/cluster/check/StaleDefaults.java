package io.akkord.cluster.check;

import com.typesafe.config.Config;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.WrittenSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds paths that do not follow the directory from which they take their default. They are completed when application.conf and the
 * system properties are loaded, so a directory that is given later does not move them. That must stay, since a journal may be there.
 */
final class StaleDefaults {
    private StaleDefaults() {}

    static List<Finding> in(NodePlan plan) {
        List<Finding> all = new ArrayList<>();
        if (plan.is(Role.COORDINATOR) || plan.is(Role.WORKER)) {
            outside(
                            plan.config(),
                            "akkord.directory",
                            "storage.journal",
                            "storage.snapshots",
                            "storage.checkpoints",
                            "storage.code",
                            "storage.spill",
                            "storage.executing",
                            "access.audit")
                    .ifPresent(all::add);
        }
        if (plan.settings().transfer().handshake().encrypts()) {
            outside(plan.config(), "akkord.tls.directory", "tls.authority", "tls.certificate", "tls.key")
                    .ifPresent(all::add);
        }
        return all;
    }

    private static Optional<Finding> outside(Config config, String directory, String... settings) {
        Set<String> written = WrittenSettings.origins(config).keySet();
        List<String> stale = Stream.of(settings)
                .map(setting -> "akkord." + setting)
                .filter(path -> !written.contains(path)
                        && !config.getString(path).startsWith(config.getString(directory) + "/"))
                .toList();
        return stale.isEmpty()
                ? Optional.empty()
                : Optional.of(Check.SETTINGS.warning(directory + " (" + WrittenSettings.origin(config, directory)
                        + ") has no effect on " + String.join(", ", stale)
                        + ", which follow a directory that was loaded earlier, as in "
                        + config.getString(stale.get(0)) + ". Name the directory in one place only, or set these too"));
    }
}
