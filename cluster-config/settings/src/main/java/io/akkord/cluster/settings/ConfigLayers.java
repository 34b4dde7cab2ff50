package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.akkord.api.SettingsException;
import io.akkord.cluster.classpath.ClientArtifact;
import io.akkord.cluster.discovery.Discovery;
import io.akkord.cluster.discovery.PodDnsProvider;
import io.akkord.cluster.internal.message.SpellingSuggestion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lays profiles between what a user wrote and what libraries ship as defaults.
 *
 * <p>{@link ConfigFactory#load()} has both in one, so the two are told apart by where each value was written: what stands
 * in a {@code reference.conf} is dropped and laid under the profiles again. Substitutions in profiles and defaults
 * therefore see the user's values.
 */
public final class ConfigLayers {

    /** Profiles that say what a node does. */
    private static final List<String> KINDS = List.of("local", "coordinator", "worker", "client");

    /** Those of them whose nodes are coordinators. */
    private static final List<String> COORDINATING = List.of("local", "coordinator");

    /** Profiles that go with any other, and win over it. */
    private static final List<String> BESIDE = List.of("secure", "postgresql", "fast");

    /**
     * What a program says of actor systems of its own, in the file that we read too. Here it would start its extensions again, join
     * its cluster, keep our journal where it keeps its own, and let everybody in.
     */
    public static final List<String> OF_OTHER_SYSTEMS = List.of(
            "akka.actor.provider",
            "akka.actor.typed.extensions",
            "akka.extensions",
            "akka.cluster.seed-nodes",
            "akka.remote.artery.transport",
            "akka.remote.artery.ssl",
            "akka.persistence.journal.plugin",
            "akka.persistence.snapshot-store.plugin");

    private static final List<String> PROFILES =
            Stream.concat(KINDS.stream(), BESIDE.stream()).toList();

    /** One section of each {@code reference.conf} that the profiles need. */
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

    private ConfigLayers() {}

    /**
     * The settings of a node: the profiles that {@code akkord.profile} names, with the roles if all of these go with any
     * other, and {@code local} without either.
     */
    public static Config forNode(Config given) {
        Config user = written(given);
        CheckedConfig checked = new CheckedConfig(user.withFallback(ConfigFactory.defaultReference()));
        List<String> profiles = checked.texts(SettingTable.PROFILE);
        List<String> roles = checked.texts(SettingTable.ROLES);
        if (!BESIDE.containsAll(profiles)) {
            return layer(user, profiles);
        }
        return layer(user, profiles.isEmpty() && roles.isEmpty() ? List.of("local") : joined(profiles, roles));
    }

    /**
     * The settings with further profiles, which win over those that {@code akkord.profile} names. If some of them say what
     * the node does, those there that say something else go.
     */
    public static Config withProfiles(Config given, List<String> further) {
        CheckedConfig checked = new CheckedConfig(written(given).withFallback(ConfigFactory.defaultReference()));
        List<String> named = new ArrayList<>(checked.texts(SettingTable.PROFILE));
        if (further.stream().anyMatch(KINDS::contains)) {
            named.removeIf(name -> KINDS.contains(name) && !further.contains(name));
        }
        List<String> added =
                further.stream().filter(name -> !named.contains(name)).toList();
        return set(SettingTable.PROFILE.path(), joined(added, named)).withFallback(given);
    }

    /**
     * The settings with an address of the node, unless somebody wrote one.
     *
     * @param origin where the address comes from, for messages
     */
    public static Config withHost(Config given, String host, String origin) {
        String path = SettingTable.HOST.path();
        return written(given).hasPath(path)
                ? given
                : ConfigFactory.empty()
                        .withValue(path, ConfigValueFactory.fromAnyRef(host, origin))
                        .withFallback(given);
    }

    /** The path that somebody wrote for a setting, not the default. */
    public static Optional<String> writtenText(Config given, String setting) {
        Config user = written(given);
        return user.hasPath(setting) && !Origins.isCompletedReference(user.getValue(setting))
                ? Optional.of(user.getString(setting))
                : Optional.empty();
    }

    /** Whether somebody has said where a cluster is, or how it is found; an empty text or list says that there is none. */
    public static boolean namesCluster(Config given) {
        Config user = written(given);
        CheckedConfig checked = new CheckedConfig(user);
        if (user.hasPath(SettingTable.DISCOVERY.path())
                && !checked.choice(SettingTable.DISCOVERY).equals("none")) {
            return true;
        }
        return user.hasPath(SettingTable.CLUSTER.path())
                && !checked.texts(SettingTable.CLUSTER).isEmpty();
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** The settings under one profile, whatever {@code akkord.profile} says, and those of it that go with any other. */
    public static Config forProfile(Config given, String profile) {
        Config user = written(given);
        CheckedConfig checked = new CheckedConfig(user.withFallback(ConfigFactory.defaultReference()));
        List<String> profiles = new ArrayList<>(List.of(profile));
        checked.texts(SettingTable.PROFILE).stream().filter(BESIDE::contains).forEach(profiles::add);
        return layer(user.withoutPath(SettingTable.ROLES.path()), profiles);
    }

    private static Config layer(Config user, List<String> names) {
        Config all = resolve(user, names);
        Optional<Discovery> discovery = SettingsReader.discovery(all);
        if (discovery.isEmpty()) {
            return all;
        }
        Optional<String> written = writtenText(all, SettingTable.HOST.path());
        String host = written.orElseGet(() -> discovery.get().host(all));
        return resolve(
                (written.isPresent() ? user : withHost(user, host, SettingTable.DISCOVERY.path()))
                        .withFallback(PodDnsProvider.settingsFor(host)),
                names);
    }

    private static Config resolve(Config user, List<String> names) {
        Config below = ConfigFactory.empty();
        Set<String> roles = new LinkedHashSet<>();
        for (String name : inOrder(names)) {
            Config profile = profile(name);
            below = below.withFallback(profile);
            if (profile.hasPath(SettingTable.ROLES.path())) {
                roles.addAll(profile.getStringList(SettingTable.ROLES.path()));
            }
        }
        Config resolved =
                SettingsFiles.resolve(user.withFallback(set(SettingTable.ROLES.path(), new ArrayList<>(roles)))
                        .withFallback(withoutJacksonModules())
                        .withFallback(ClientArtifact.settings())
                        .withFallback(below)
                        .withFallback(ConfigFactory.defaultReferenceUnresolved()));
        return StandaloneSettings.withoutReceptionist(resolved);
    }

    /** What goes with any other first. A node that is a coordinator too is one: other kinds come last then. */
    private static List<String> inOrder(List<String> names) {
        boolean coordinates = names.stream().anyMatch(COORDINATING::contains);
        return names.stream()
                .sorted(Comparator.comparing((String name) -> !BESIDE.contains(name))
                        .thenComparing(name -> coordinates && KINDS.contains(name) && !COORDINATING.contains(name)))
                .toList();
    }

    private static Config profile(String name) {
        if (name.endsWith(".conf")) {
            Path file = Path.of(name);
            if (!Files.isReadable(file)) {
                throw new SettingsException("akkord.profile names the file " + name + ", which cannot be read");
            }
            return SettingsFiles.parse(file);
        }
        if (!PROFILES.contains(name)) {
            throw new SettingsException("there is no profile \"" + name + "\". Maybe you mean "
                    + SpellingSuggestion.to(name, PROFILES).orElseThrow() + "; the profiles are "
                    + String.join(", ", PROFILES)
                    + ", and paths of files that end in .conf");
        }
        return ConfigFactory.parseResources(
                ConfigLayers.class.getClassLoader(),
                "akkord/" + name + ".conf",
                ConfigParseOptions.defaults().setAllowMissing(false));
    }

    /** What somebody wrote on purpose, be it in a file, on the command line or in the environment. */
    public static Config written(Config given) {
        requireComplete(ConfigFactory.defaultReferenceUnresolved());
        Config resolved = given.isResolved()
                ? given
                : SettingsFiles.resolve(given.withFallback(ConfigFactory.defaultReferenceUnresolved()));
        Config user = addWritten(ConfigFactory.empty(), resolved.root(), new ArrayList<>());
        for (String path : OF_OTHER_SYSTEMS) {
            user = user.withoutPath(path);
        }
        return user;
    }

    /** Walks the tree, because {@link Config#entrySet} would render the paths of more than a thousand defaults. */
    private static Config addWritten(Config found, ConfigObject section, List<String> keys) {
        Config user = found;
        for (String key : section.keySet()) {
            ConfigValue value = Objects.requireNonNull(section.get(key));
            keys.add(key);
            if (value instanceof ConfigObject inner && !(inner.isEmpty() && isPool(keys))) {
                user = addWritten(user, inner, keys);
            } else if (value.valueType() != ConfigValueType.NULL && !Origins.isReference(value)) {
                String path = ConfigUtil.joinPath(keys);
                requireReadable(Map.entry(path, value));
                user = user.withValue(path, value);
            }
            keys.removeLast();
        }
        return user;
    }

    /** A pool is the only section that means something when it is empty. */
    private static boolean isPool(List<String> keys) {
        return keys.size() == 3 && ConfigUtil.joinPath(keys.subList(0, 2)).equals(SettingTable.POOLS.path());
    }

    /** HOCON reads what is no UTF-8 with a substitute character for each letter that it does not know. */
    private static void requireReadable(Map.Entry<String, ConfigValue> entry) {
        String key = entry.getKey();
        if (!key.startsWith("akkord.") || Origins.isCompletedReference(entry.getValue())) {
            return;
        }
        if ((key + entry.getValue().unwrapped()).indexOf('\uFFFD') >= 0) {
            throw new SettingsException(key + " (" + Origins.of(entry.getValue())
                    + ") has a character that is not valid UTF-8; save the file as UTF-8");
        }
    }

    /**
     * A program may have Akka's own Jackson serializers on its class path. Akka starts them whether a message uses them or not,
     * which takes longer than all others together, and fails if Jackson's version is not Akka's. Here nobody uses them; a
     * system of the user's is left as it is.
     */
    private static Config withoutJacksonModules() {
        return set("akka.serialization.jackson.jackson-modules", List.of());
    }

    static Config set(String path, Object value) {
        return ConfigFactory.empty().withValue(path, ConfigValueFactory.fromAnyRef(value, "profile"));
    }

    /**
     * Refuses a class path that lacks some of the defaults that Akkord and its libraries ship.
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
