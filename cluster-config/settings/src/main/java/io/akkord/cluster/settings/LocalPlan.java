package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.SettingsException;
import io.akkord.execution.handshake.SecretHandshake;
import io.akkord.execution.log.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The nodes of a program that is its own cluster: one in its JVM, and maybe workers in processes beside it. */
public final class LocalPlan {

    private final Config given;
    private final Config local;
    private final CheckedConfig checked;

    public LocalPlan(Config given) {
        this.given = given;
        this.local = layers(given);
        this.checked = new CheckedConfig(local);
    }

    /** A service with a shared journal is a replica by default, and a replica resumes the graphs of the others. */
    private static Config layers(Config given) {
        Config plain = ConfigLayers.forProfile(given, "local");
        if (new CheckedConfig(plain).choice(SettingTable.DISCOVERY).equals("database")) {
            if (isWritten(plain, SettingTable.LOCAL_RESUME)
                    && !SettingsReader.localResume(plain).equals("on")) {
                throw new SettingsException(
                        "akkord.local.resume is " + SettingsReader.localResume(plain)
                                + ", but replicas that find each other in the database must resume each other's graphs; remove the setting");
            }
            return ConfigLayers.set(SettingTable.LOCAL_RESUME.path(), "on").withFallback(plain);
        }
        return isService(plain) && hasCredentials(plain)
                ? ConfigLayers.forProfile(
                        ConfigLayers.set(SettingTable.DISCOVERY.path(), "database")
                                .withFallback(given),
                        "local")
                : plain;
    }

    private static boolean isService(Config config) {
        CheckedConfig checked = new CheckedConfig(config);
        return SettingsReader.localResume(config).equals("on")
                && DatabaseSettings.readIfUsed(config).isPresent()
                && checked.texts(SettingTable.JOIN).isEmpty()
                && checked.count(SettingTable.PORT) == 0
                && checked.count(SettingTable.LOCAL_PROCESSES) == 0
                && !isWritten(config, SettingTable.DISCOVERY);
    }

    /** A service whose file system is read-only has no secret, and still runs alone. */
    private static boolean hasCredentials(Config config) {
        if (SettingsReader.tls(config).isPresent()) {
            return true;
        }
        try {
            new SecretHandshake(SettingsReader.secret(config)).prepare();
            return true;
        } catch (SettingsException noSecret) {
            Notice.give("no other replica can join this program: " + noSecret.getMessage());
            return false;
        }
    }

    private static boolean isWritten(Config config, Setting setting) {
        return ConfigLayers.writtenText(config, setting.path()).isPresent();
    }

    public int processes() {
        return checked.count(SettingTable.LOCAL_PROCESSES);
    }

    /** The node in the program's JVM. It is in a cluster only if somebody may join it. */
    public NodePlan node() {
        if (processes() > 0) {
            return SettingsReader.read(
                    ConfigLayers.set(SettingTable.ROLES.path(), List.of(Role.COORDINATOR.word(), Role.CLIENT.word()))
                            .withFallback(local));
        }
        NodePlan plan = SettingsReader.read(local);
        return needsCluster(plan) ? plan : plan.alone();
    }

    private static boolean needsCluster(NodePlan plan) {
        boolean expectsOthers =
                plan.joinsOthers() || plan.settings().transfer().range().first() != 0;
        return plan.port() != 0 || (plan.database().isPresent() && expectsOthers);
    }

    /** What a worker process lays over its profile: the program's settings, but for its ports. */
    public Config worker(HostPort coordinator) {
        Config user = ConfigLayers.written(given);
        int slots = checked.count(SettingTable.SLOTS);
        int share = Math.max(1, Runtime.getRuntime().availableProcessors() / processes());
        return ConfigFactory.parseMap(Map.of(
                        SettingTable.JOIN.path(),
                        SettingsReader.discovery(local).isPresent() ? List.of() : coordinator.toString(),
                        SettingTable.PORT.path(),
                        0,
                        SettingTable.TRANSFER_PORT.path(),
                        0,
                        SettingTable.HTTP_PORT.path(),
                        HttpSettings.OFF,
                        SettingTable.SLOTS.path(),
                        slots == 0 ? share : slots,
                        SettingTable.SECRET_FILE.path(),
                        SettingsReader.secretFile(local).toString(),
                        SettingTable.ALLOW.path(),
                        checked.texts(SettingTable.ALLOW),
                        SettingTable.FILES_ALLOW.path(),
                        checked.texts(SettingTable.FILES_ALLOW)))
                .withFallback(user.withOnlyPath("akkord"))
                .withFallback(user.withOnlyPath("akka"));
    }

    /** Options of Java for a worker process; of two for the same thing Java takes the later, the user's. */
    public List<String> javaOptions() {
        List<String> options = new ArrayList<>(List.of("-XX:MaxRAMPercentage=" + 50.0 / Math.max(2, processes())));
        Stream.concat(Stream.of("user.home"), SettingTable.SYSTEM_PROPERTIES.stream())
                .filter(name -> System.getProperty(name) != null)
                .forEach(name -> options.add("-D" + name + "=" + System.getProperty(name)));
        options.addAll(checked.texts(SettingTable.LOCAL_JAVA_OPTIONS));
        return options;
    }
}
