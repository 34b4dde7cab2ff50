package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import io.akkord.actors.node.NodeSettings;
import io.akkord.api.SettingsException;
import io.akkord.api.Sharing;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.cluster.discovery.Discovery;
import io.akkord.cluster.tls.SecretFile;
import io.akkord.cluster.tls.TlsMaterial;
import io.akkord.core.access.Users;
import io.akkord.core.load.GraphOrdering;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.space.SpaceLimits;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.handshake.ClusterSecret;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.SecretHandshake;
import io.akkord.execution.handshake.TlsHandshake;
import io.akkord.execution.rows.StoreDatabase;
import io.akkord.execution.transfer.PortRange;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.store.JournalBackend;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and checks the settings of a node; {@link SettingTable} has the ranges. */
public final class SettingsReader {

    private static final Logger LOG = LoggerFactory.getLogger(SettingsReader.class);
    private static final double SHARE_OF_HEAP = 0.4;
    private static final String TRANSPORT = "akka.remote.artery.transport";

    private final Config config;
    private final CheckedConfig checked;

    private SettingsReader(Config config) {
        this.config = config;
        this.checked = new CheckedConfig(config);
    }

    /**
     * Reads the settings of a node.
     *
     * @param config resolved, see {@link ConfigLayers}
     * @throws SettingsException naming the place, the key, the value and what is allowed
     */
    public static NodePlan read(Config config) {
        SettingsFiles.checkNamed(config);
        MisplacedKeys.refuseOtherCase(config);
        UnknownKeys.refuse(config);
        measurementLimit(config);
        sharing(config);
        return new SettingsReader(config).plan();
    }

    /** Where a client finds the cluster. Blocks while {@link Discovery} is asked. */
    public static List<HostPort> cluster(Config config) {
        Optional<Discovery> discovery = discovery(config);
        return addresses(
                discovery.isPresent()
                        ? discovery.get().coordinators(config)
                        : new CheckedConfig(config).texts(SettingTable.CLUSTER));
    }

    static Optional<Discovery> discovery(Config config) {
        String method = new CheckedConfig(config).choice(SettingTable.DISCOVERY);
        return method.equals("database") ? Optional.of(DatabaseSettings.discovery(config)) : Discovery.of(method);
    }

    /** What becomes of graphs that ended programs left unfinished where a program is its own cluster: off, on or forget. */
    public static String localResume(Config config) {
        return new CheckedConfig(config).choice(SettingTable.LOCAL_RESUME);
    }

    /** Returns the pool, the priority and the weight of a program's graphs. The defaults count as not set. */
    public static Sharing sharing(Config config) {
        CheckedConfig checked = new CheckedConfig(config);
        Sharing numbers = new Sharing(
                Optional.empty(),
                Optional.of(checked.count(SettingTable.SESSION_PRIORITY)).filter(priority -> priority != 0),
                Optional.of(checked.count(SettingTable.SESSION_WEIGHT)).filter(weight -> weight != 1));
        String pool = checked.text(SettingTable.SESSION_POOL);
        if (!pool.matches(Users.NAME)) {
            throw checked.refuse(SettingTable.SESSION_POOL);
        }
        return pool.equals("auto") ? numbers : numbers.withPool(pool);
    }

    /** Where the stored results of graphs are. */
    public static StoreLocation checkpoints(Config config) {
        return new CheckedConfig(config).place(SettingTable.STORAGE_CHECKPOINTS);
    }

    /** Whether nobody has set the location of the checkpoint store. */
    public static boolean hasDefaultStore(Config config) {
        return ConfigLayers.writtenText(config, SettingTable.STORAGE_CHECKPOINTS.path())
                .isEmpty();
    }

    /** Whether other accounts may use the data directories. */
    public static boolean sharesStorage(Config config) {
        return new CheckedConfig(config).on(SettingTable.STORAGE_SHARED);
    }

    /** Bytes; 0 if the node measures nothing. */
    public static long measurementLimit(Config config) {
        return new CheckedConfig(config).size(SettingTable.MEASUREMENT_LIMIT);
    }

    /** The certificates and key of this node, if TLS is on, as they are at each moment. */
    public static Optional<Supplier<TlsMaterial>> tls(Config config) {
        CheckedConfig checked = new CheckedConfig(config);
        if (!checked.on(SettingTable.TLS_ENABLED)) {
            return Optional.empty();
        }
        return Optional.of(TlsMaterial.follow(
                checked.path(SettingTable.TLS_AUTHORITY),
                checked.path(SettingTable.TLS_CERTIFICATE),
                checked.path(SettingTable.TLS_KEY)));
    }

    /** The secret by which nodes without certificates know each other; read, and made if there is none, when it is asked for. */
    public static Supplier<ClusterSecret> secret(Config config) {
        return SecretFile.at(secretFile(config));
    }

    /** Returns the file with the secret. For a user without a home, the node's data directory takes its place. */
    public static Path secretFile(Config config) {
        CheckedConfig checked = new CheckedConfig(config);
        String path = checked.text(SettingTable.SECRET_FILE);
        if (!path.startsWith("~/")) {
            return Path.of(path);
        }
        // Releases up to 0.3 took Java's question mark for the home.
        Path former = Path.of(OperatingSystem.IS_WINDOWS ? "." : "?", path.substring(2));
        return OperatingSystem.home()
                .map(home -> home.resolve(path.substring(2)))
                .orElseGet(() -> Files.exists(former)
                        ? former
                        : checked.path(SettingTable.DIRECTORY).resolve(former.getFileName()));
    }

    private static Handshake handshake(Optional<Supplier<TlsMaterial>> tls, Config config) {
        return tls.<Handshake>map(files -> new TlsHandshake(() -> files.get().context()))
                .orElseGet(() -> new SecretHandshake(secret(config)));
    }

    private NodePlan plan() {
        checked.path(SettingTable.DIRECTORY);
        checked.path(SettingTable.TLS_DIRECTORY);
        JournalBackend backend = JournalBackend.of(checked.choice(SettingTable.JOURNAL_BACKEND));
        Set<Role> roles = roles();
        Optional<Supplier<TlsMaterial>> tls = tls(config);
        Handshake handshake = handshake(tls, config);
        if (handshake.encrypts()) {
            handshake.prepare();
        }
        checkTransport(handshake.encrypts());
        checkBinding(handshake.encrypts());
        NodeSettings settings = new NodeSettings(
                coordinator(),
                worker(),
                transfer(handshake),
                storage(backend, roles),
                checked.texts(SettingTable.ALLOW),
                code(handshake),
                AccessSettings.read(config, tls));
        checkTogether(settings);
        Optional<PostgresAccess> database =
                backend.isShared() ? Optional.of(DatabaseSettings.read(checked)) : Optional.empty();
        return new NodePlan(
                config,
                name(),
                roles,
                checked.text(SettingTable.HOST),
                checked.count(SettingTable.PORT),
                join(roles, backend),
                checked.path(SettingTable.DIRECTORY),
                settings,
                checked.size(SettingTable.MIN_FREE_SPACE),
                database);
    }

    /** Unasked, code is taken only from who knows the secret, so on loopback, and never where somebody has said what may run. */
    private NodeSettings.Code code(Handshake handshake) {
        String choice = checked.choice(SettingTable.ALLOW_CODE);
        List<String> allow = checked.texts(SettingTable.ALLOW);
        boolean on = choice.equals("on");
        boolean owner =
                choice.equals("auto") && !handshake.encrypts() && transport().equals("tls-tcp");
        return new NodeSettings.Code(
                on || owner,
                on || (owner && (allow.isEmpty() || allow.contains("*"))),
                checked.path(SettingTable.STORAGE_CODE));
    }

    private String transport() {
        return config.hasPath(TRANSPORT) ? config.getString(TRANSPORT) : "tls-tcp";
    }

    private String name() {
        String name = checked.text(SettingTable.NAME);
        if (!name.matches("[A-Za-z][A-Za-z0-9-]{0,63}")) {
            throw checked.refuse(SettingTable.NAME);
        }
        return name;
    }

    private Set<Role> roles() {
        Set<Role> roles =
                checked.texts(SettingTable.ROLES).stream().map(Role::of).collect(Collectors.toSet());
        if (roles.isEmpty()) {
            throw checked.refuse(SettingTable.ROLES);
        }
        return roles;
    }

    private List<HostPort> join(Set<Role> roles, JournalBackend backend) {
        List<HostPort> join = addresses(checked.texts(SettingTable.JOIN));
        JoinList list = new JoinList(join, checked);
        if (discovery(config).isPresent()) {
            return list.withDiscovery(roles.contains(Role.COORDINATOR) && !backend.isShared());
        }
        if (!roles.contains(Role.COORDINATOR)) {
            return join.isEmpty() ? cluster(config) : join;
        }
        return backend.isShared() ? list.without(Endpoint.of(config).known()) : list.ofOnlyCoordinator();
    }

    /**
     * Messages of control need a guard as results do. A node that has certificates but leaves that door open would be
     * worse than one without; where there are none, the actor system may be a program's own, with a cluster of its own
     * kind.
     */
    private void checkTransport(boolean tls) {
        String transport = transport();
        if (transport.equals("tls-tcp")
                || config.getString("akka.actor.provider").equals("local")) {
            return;
        }
        String open = TRANSPORT + " is " + transport + " (" + Origins.of(config, TRANSPORT)
                + "), which does not authenticate connections; leave it to Akkord, with include"
                + " \"akkord/client.conf\" or another"
                + " profile in the configuration of your own actor system";
        if (tls) {
            throw new SettingsException("akkord.tls.enabled is on, but " + open);
        }
        LOG.warn("{}", open);
    }

    private void checkBinding(boolean tls) {
        for (Setting.Text setting : List.of(SettingTable.HOST, SettingTable.TRANSFER_HOST)) {
            BindRule.check(setting.path(), checked.text(setting), checked.origin(setting), tls);
        }
        for (String path : List.of(Endpoint.KNOWN_HOST, Endpoint.BOUND_HOST)) {
            Endpoint.written(config, path).ifPresent(host -> BindRule.check(path, host, Origins.of(config, path), tls));
        }
    }

    private NodeSettings.Coordinator coordinator() {
        PoolSettings pools = new PoolSettings(config);
        return new NodeSettings.Coordinator(
                checked.time(SettingTable.LEASE),
                checked.time(SettingTable.ADOPTION_GRACE),
                checked.count(SettingTable.WINDOW),
                new NodeSettings.Scheduling(
                        checked.time(SettingTable.HORIZON),
                        checked.time(SettingTable.UNSATISFIABLE_AFTER),
                        checked.time(SettingTable.PRIORITY_AGEING),
                        checked.size(SettingTable.BANDWIDTH),
                        checked.count(SettingTable.ROOT_MEMORY),
                        checked.count(SettingTable.EXECUTING_DEATHS),
                        checked.choice(SettingTable.CODE_CHANGED).equals("accept")),
                checked.time(SettingTable.CLIENT_LEASE),
                checked.time(SettingTable.LOCK_LEASE),
                checked.count(SettingTable.SNAPSHOT_EVERY),
                checked.count(SettingTable.KEEP_EVENTS),
                retention(),
                pools.pools(),
                pools.admission());
    }

    private NodeSettings.Worker worker() {
        int slots = checked.count(SettingTable.SLOTS);
        long memory = checked.size(SettingTable.MEMORY_LIMIT);
        long working = checked.size(SettingTable.WORKING_MEMORY);
        Runtime machine = Runtime.getRuntime();
        return new NodeSettings.Worker(
                slots == 0 ? machine.availableProcessors() : slots,
                checked.count(SettingTable.STEP_THREADS),
                checked.counts(SettingTable.RESOURCES),
                Set.copyOf(new TreeSet<>(checked.texts(SettingTable.LABELS))),
                graphOrdering(checked.choice(SettingTable.GRAPH_ORDERING)),
                checked.time(SettingTable.HEARTBEAT),
                checked.time(SettingTable.ORPHAN_AFTER),
                checked.time(SettingTable.ORPHAN_TIMEOUT),
                checked.time(SettingTable.LEAVE_TIMEOUT),
                checked.time(SettingTable.INTERRUPT_GRACE),
                checked.count(SettingTable.STUCK_LIMIT),
                checked.count(SettingTable.WAITING_LIMIT),
                Math.toIntExact(checked.size(SettingTable.INLINE_LIMIT)),
                checked.count(SettingTable.UNRECORDED_LIMIT),
                checked.size(SettingTable.UNRECORDED_BYTES),
                memory == 0 ? (long) (machine.maxMemory() * SHARE_OF_HEAP) : memory,
                working == 0 ? Provisions.Limits.defaultMemory() : working,
                AllowedFiles.read(checked),
                checked.on(SettingTable.RUN_TASKS),
                checked.on(SettingTable.CAPTURE_OUTPUT));
    }

    static GraphOrdering graphOrdering(String name) {
        return GraphOrdering.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    private NodeSettings.Transfer transfer(Handshake handshake) {
        return new NodeSettings.Transfer(
                checked.text(SettingTable.TRANSFER_HOST),
                checked.count(SettingTable.TRANSFER_PORT),
                portRange(),
                handshake);
    }

    /** Without the ports that settings name: those of coordinators too, which may be on this machine, and start later. */
    private PortRange portRange() {
        Set<Integer> named =
                new TreeSet<>(List.of(checked.count(SettingTable.PORT), checked.count(SettingTable.TRANSFER_PORT)));
        addresses(checked.texts(SettingTable.JOIN)).forEach(at -> named.add(at.port()));
        return PortRange.parse(checked.text(SettingTable.PORT_RANGE))
                .orElseThrow(() -> checked.refuse(SettingTable.PORT_RANGE))
                .without(named);
    }

    /** Only a coordinator knows the journal. Any other node learns from the coordinators whether a database holds results. */
    private NodeSettings.Storage storage(JournalBackend backend, Set<Role> roles) {
        StoreLocation checkpoints = checked.place(SettingTable.STORAGE_CHECKPOINTS);
        boolean mayHaveRows = backend.isShared() || !roles.contains(Role.COORDINATOR);
        return new NodeSettings.Storage(
                backend,
                checked.path(SettingTable.STORAGE_JOURNAL),
                checked.path(SettingTable.STORAGE_SNAPSHOTS),
                mayHaveRows ? checkpoints.with(new StoreDatabase(hasDefaultStore(config))) : checkpoints,
                checked.path(SettingTable.STORAGE_SPILL),
                checked.path(SettingTable.STORAGE_EXECUTING),
                limits(),
                checked.size(SettingTable.STORE_RATE));
    }

    /** Zero graphs mean all, and a time that nothing has reached means for ever. */
    private RetentionPolicy retention() {
        int graphs = checked.count(SettingTable.KEEP_GRAPHS);
        Duration time = checked.time(SettingTable.KEEP_FOR);
        boolean forEver = time.compareTo(SettingTable.FOR_EVER) >= 0;
        return new RetentionPolicy(
                graphs == 0 ? Integer.MAX_VALUE : graphs,
                forEver ? Long.MAX_VALUE : time.toMillis(),
                checked.time(SettingTable.KEEP_NAMED_FOR).toMillis());
    }

    private SpaceLimits limits() {
        long admission = checked.size(SettingTable.ADMISSION_SPACE);
        long dispatch = checked.size(SettingTable.DISPATCH_SPACE);
        if (admission < dispatch) {
            throw new SettingsException(SettingTable.ADMISSION_SPACE.path() + " is " + admission + " bytes ("
                    + checked.origin(SettingTable.ADMISSION_SPACE) + "), less than "
                    + SettingTable.DISPATCH_SPACE.path() + ", " + dispatch + " bytes ("
                    + checked.origin(SettingTable.DISPATCH_SPACE) + "). Give at least as much");
        }
        return new SpaceLimits(admission, dispatch);
    }

    /** Settings that are fine each, but not together. */
    private void checkTogether(NodeSettings settings) {
        Duration heartbeat = settings.worker().heartbeat();
        atLeast(SettingTable.LEASE, settings.coordinator().lease(), 3, heartbeat);
        atLeast(SettingTable.ORPHAN_AFTER, settings.worker().orphanAfter(), 4, heartbeat);
        checkGrace(
                settings.coordinator().adoptionGrace(), settings.coordinator().lease());
    }

    /** A worker that was not waited for as long as its lease may still begin an effect that another one has by then. */
    private void checkGrace(Duration grace, Duration lease) {
        if (grace.compareTo(lease) < 0) {
            throw new SettingsException(SettingTable.ADOPTION_GRACE.path() + " is " + Units.show(grace) + " ("
                    + checked.origin(SettingTable.ADOPTION_GRACE) + "), less than " + SettingTable.LEASE.path() + ", "
                    + Units.show(lease) + " (" + checked.origin(SettingTable.LEASE)
                    + "): an effect could start on two workers. Give at least " + Units.show(lease));
        }
    }

    private void atLeast(Setting setting, Duration value, int times, Duration heartbeat) {
        Duration least = heartbeat.multipliedBy(times);
        if (value.compareTo(least) < 0) {
            throw new SettingsException(setting.path() + " is " + Units.show(value) + " (" + checked.origin(setting)
                    + "), less than " + times + " heartbeats: akkord.worker.heartbeat is " + Units.show(heartbeat)
                    + " (" + checked.origin(SettingTable.HEARTBEAT) + "). Give at least " + Units.show(least));
        }
    }

    private static List<HostPort> addresses(List<String> texts) {
        return texts.stream().map(HostPort::parse).toList();
    }
}
