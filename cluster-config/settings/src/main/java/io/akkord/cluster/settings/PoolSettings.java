package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import io.akkord.api.GraphOptions;
import io.akkord.core.access.AdmissionPolicy;
import io.akkord.core.allocation.Pool;
import io.akkord.core.allocation.Pools;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the pools of a coordinator. */
final class PoolSettings {
    private static final List<String> KEYS = List.of("weight", "reserved-slots", "ordering", "users");

    private final Config config;
    private final CheckedConfig checked;

    PoolSettings(Config config) {
        this.config = config;
        this.checked = new CheckedConfig(config);
    }

    Pools pools() {
        return new Pools(ofEachPool(this::pool));
    }

    AdmissionPolicy admission() {
        Map<String, Set<String>> users =
                ofEachPool(at -> ifSet(new Setting.Texts(at + ".users", "a list of one or more user names"))
                        .map(this::users)
                        .orElse(Set.of()));
        return new AdmissionPolicy(
                users,
                checked.on(SettingTable.REQUIRE_POOLS) || !users.isEmpty(),
                checked.count(SettingTable.QUEUED_GRAPHS_LIMIT));
    }

    /** An empty list could mean everybody or nobody. */
    private Set<String> users(Setting.Texts setting) {
        List<String> names = checked.texts(setting);
        if (names.isEmpty()) {
            throw checked.refuse(setting);
        }
        return Set.copyOf(names);
    }

    private <T> Map<String, T> ofEachPool(Function<String, T> atPath) {
        Map<String, T> all = new TreeMap<>();
        checked.names(SettingTable.POOLS)
                .forEach(name -> all.put(name, atPath.apply(checked.entry(SettingTable.POOLS, "pool", name, KEYS))));
        return all;
    }

    private Pool pool(String at) {
        return new Pool(
                ifSet(new Setting.Count(at + ".weight", 1, GraphOptions.MOST_WEIGHT))
                        .map(checked::count)
                        .orElse(1),
                ifSet(new Setting.Count(at + ".reserved-slots", 0, 1_000_000))
                        .map(checked::count)
                        .orElse(0),
                ifSet(new Setting.Choice(at + ".ordering", SettingTable.GRAPH_ORDERING.choices()))
                        .map(checked::choice)
                        .map(SettingsReader::graphOrdering));
    }

    private <S extends Setting> Optional<S> ifSet(S setting) {
        return Optional.of(setting).filter(any -> config.hasPath(setting.path()));
    }
}
