package io.akkord.actors;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.ClusterSingletonSettings;
import akka.cluster.typed.SingletonActor;
import io.akkord.actors.admin.AdminEndpoint;
import io.akkord.actors.catalogue.CatalogueKeeper;
import io.akkord.actors.catalogue.CatalogueSettling;
import io.akkord.actors.client.ClusterSession;
import io.akkord.actors.client.GatewaySession;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.entity.CheckpointOperations;
import io.akkord.actors.entity.UncommittedEvents;
import io.akkord.actors.gateway.CodeReceiver;
import io.akkord.actors.gateway.Gateway;
import io.akkord.actors.gateway.RequestBarrier;
import io.akkord.actors.guard.Guard;
import io.akkord.actors.guard.LocalAccessCheck;
import io.akkord.actors.index.GraphDirectory;
import io.akkord.actors.index.GraphPruner;
import io.akkord.actors.index.JournalIndex;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.DataCentres;
import io.akkord.actors.membership.LatestWorkers;
import io.akkord.actors.membership.Members;
import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.actors.membership.WorkerDirectory;
import io.akkord.actors.membership.WorkerRemoval;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.node.TransferChannel;
import io.akkord.actors.outbox.NodeOutbox;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.actors.supervisor.Environment;
import io.akkord.actors.supervisor.SupersededEpochs;
import io.akkord.actors.supervisor.Supervisors;
import io.akkord.actors.supervisor.UnreadableJournals;
import io.akkord.actors.worker.WorkerHost;
import io.akkord.api.SettingsException;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.supervisor.host.IdleSupervisorRetention;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreMarker;
import io.akkord.execution.executing.ExecutingFiles;
import io.akkord.execution.fetch.StoredResults;
import io.akkord.execution.rows.StoreDatabase;
import io.akkord.execution.transfer.RowServer;
import io.akkord.execution.transfer.TransferServer;
import io.akkord.persistence.results.PostgresRows;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.JournalBackend;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Akkord's actors on one actor system: those that the node's cluster roles ask for. */
public final class NodeRuntime implements AutoCloseable {

    private static final String CATALOGUE = "akkord-catalogue";
    private static final Duration LINGER = Duration.ofSeconds(60);
    static final DispatcherSelector CONTROL = DispatcherSelector.fromConfig("akkord.dispatchers.control");
    static final DispatcherSelector ACTORS = DispatcherSelector.defaultDispatcher();

    private final ActorSystem<?> system;
    private final NodeSettings settings;
    private final Set<String> roles;
    private final CompletableFuture<Void> registered = new CompletableFuture<>();
    private final CompletableFuture<Void> orphaned = new CompletableFuture<>();
    private final CompletableFuture<Void> askedToLeave = new CompletableFuture<>();
    private final @Nullable TransferServer ownTransferServer;
    private final LatestWorkers workers = new LatestWorkers();
    private final AbandonedGraphs leftovers;

    /** For what outlives this object, because a host that breaks is replaced. */
    private final AtomicReference<@Nullable WorkerHost> latestHost;

    private final UncommittedEvents uncommitted;
    private final Optional<GraphIndex> index;
    private final GatewaySession session;
    private final ActorRef<CatalogueCommand> catalogue;
    private final Optional<WorkerRole> workerRole;
    private final CompletableFuture<Void> mayLeave = new CompletableFuture<>();

    private NodeRuntime(
            ActorSystem<?> system,
            NodeSettings settings,
            Optional<WorkerHost> host,
            AbandonedGraphs leftovers,
            Optional<NodeRuntime> before) {
        this.system = system;
        this.settings = settings;
        this.leftovers = leftovers;
        this.latestHost = before.map(earlier -> earlier.latestHost).orElseGet(AtomicReference::new);
        AtomicReference<@Nullable WorkerHost> latest = latestHost;
        latest.set(host.orElse(null));
        this.uncommitted = before.map(earlier -> earlier.uncommitted)
                .orElseGet(() -> new UncommittedEvents(
                        graph -> Optional.ofNullable(latest.get()).ifPresent(worker -> worker.discard(graph))));
        this.roles = Set.copyOf(system.settings().config().getStringList("akka.cluster.roles"));
        this.index = roles.contains(NodeSettings.COORDINATOR) ? Optional.of(JournalIndex.of(system)) : Optional.empty();
        if (before.isEmpty() && roles.contains(NodeSettings.COORDINATOR)) {
            establishStore(settings);
        }
        this.ownTransferServer =
                host.isEmpty() && roles.contains(NodeSettings.COORDINATOR) ? serveCheckpoints(settings) : null;
        serveRows(host);
        ActorRef<DirectoryCommand> directory = startDirectory();
        startLines(host);
        this.catalogue = startCatalogue();
        Supervisors.get(system).start(environment(directory, host));
        LocalAccessCheck inspection = new LocalAccessCheck(system, settings.access());
        GraphDirectory graphs = new GraphDirectory(
                system, new GraphDirectory.Node(catalogue, Supervisors.get(system)::tell, leftovers::pauseOf));
        AdminEndpoint.start(
                system,
                new AdminEndpoint.Node(
                        settings, directory, host, transferPort(host), inspection, index, graphs::search));
        ActorRef<GatewayCommand> gateway = startGateway(directory, inspection);
        if (index.isPresent() && JournalBackend.POSTGRESQL.isUsedBy(system)) {
            NodeOutbox.of(system).startRelay(gateway);
        }

        before.ifPresent(earlier -> earlier.session.moveTo(system, gateway));
        this.session = before.map(earlier -> earlier.session)
                .orElseGet(() -> GatewaySession.inside(
                        system,
                        gateway,
                        settings.transfer().handshake(),
                        () -> Optional.ofNullable(latest.get())
                                .filter(WorkerHost::runsThisThread)
                                .isPresent()));
        host.ifPresent(worker -> worker.sessions().comeFrom(session::forTask, uncommitted::awaitCommit));
        host.ifPresent(worker -> worker.permits().comeFrom(session::newCoordinationClient));
        WorkerRole.Events events = new WorkerRole.Events(registered, orphaned, askedToLeave);
        this.workerRole = host.filter(any -> roles.contains(NodeSettings.WORKER))
                .map(worker -> new WorkerRole(system, settings, roles, worker, events));
    }

    /**
     * Starts the actors.
     *
     * @param system typed actor system of a node that is, or is about to be, a member of the cluster
     * @param host slots and results of this process, if the node is a worker; it outlives this object
     */
    public static NodeRuntime start(ActorSystem<?> system, NodeSettings settings, Optional<WorkerHost> host) {
        return start(system, settings, host, AbandonedGraphs.thatGoOn());
    }

    /** As above, for a node in whose journal graphs of ended programs may have to wait. */
    public static NodeRuntime start(
            ActorSystem<?> system, NodeSettings settings, Optional<WorkerHost> host, AbandonedGraphs leftovers) {
        return new NodeRuntime(system, settings, host, leftovers, Optional.empty());
    }

    /** Starts them on the next actor system of the same node; the session goes on there, with all that waits for answers. */
    public NodeRuntime startAgain(ActorSystem<?> next, Optional<WorkerHost> host) {
        uncommitted.reopen();
        return new NodeRuntime(next, settings, host, leftovers, Optional.of(this));
    }

    private Environment environment(ActorRef<DirectoryCommand> directory, Optional<WorkerHost> host) {
        SupersededEpochs lives = new SupersededEpochs();
        CheckpointOperations chores = new CheckpointOperations(
                CheckpointStore.ofNode(settings.storage().checkpoints()), system);
        return new Environment(
                settings,
                directory,
                workers,
                catalogue,
                settings.transfer().host(),
                transferPort(host),
                new IdleSupervisorRetention(LINGER),
                new UnreadableJournals(),
                lives,
                uncommitted,
                leftovers,
                settings.storage().coordinatorSpace(),
                chores,
                new GraphPruner(system, () -> JournalIndex.of(system), settings, chores, (graph, epoch) -> {
                    lives.pruned(graph, epoch);
                    uncommitted.forget(graph);
                }));
    }

    private static void establishStore(NodeSettings settings) {
        try {
            StoreMarker.establish(settings.storage().checkpoints());
        } catch (IOException e) {
            throw new SettingsException("akkord.storage.checkpoints cannot be written: " + e);
        }
    }

    private static TransferServer serveCheckpoints(NodeSettings settings) {
        CheckpointStore checkpoints = CheckpointStore.ofNode(settings.storage().checkpoints());
        return TransferChannel.serve(settings.transfer(), new StoredResults(checkpoints));
    }

    private void serveRows(Optional<WorkerHost> host) {
        StoreDatabase database = settings.storage().checkpoints().database();
        if (database != null && roles.contains(NodeSettings.COORDINATOR)) {
            PostgresRows.connect(database, system);
            host.map(WorkerHost::transferServer)
                    .or(() -> Optional.ofNullable(ownTransferServer))
                    .ifPresent(server -> server.speakToo(new RowServer(database)));
        }
    }

    private void startLines(Optional<WorkerHost> host) {
        if (Addresses.isAlone(system)) {
            return;
        }
        DirectConnections lines = DirectConnections.get(system);
        host.ifPresent(worker -> worker.transferServer().speakToo(lines));
        if (ownTransferServer != null) {
            ownTransferServer.speakToo(lines);
        }
        lines.start(
                settings.transfer().host(),
                transferPort(host),
                settings.transfer().handshake());
    }

    private int transferPort(Optional<WorkerHost> host) {
        if (ownTransferServer != null) {
            return ownTransferServer.port();
        }
        return host.map(worker -> worker.transferServer().port()).orElse(0);
    }

    private ActorRef<DirectoryCommand> startDirectory() {
        if (!roles.contains(NodeSettings.COORDINATOR)) {
            return system.<DirectoryCommand>deadLetters();
        }
        if (!Addresses.isAlone(system)) {
            Duration patience =
                    settings.coordinator().lease().plus(settings.worker().orphanAfter());
            system.systemActorOf(WorkerRemoval.create(workers, patience), WorkerRemoval.NAME, CONTROL);
        }
        return system.systemActorOf(
                WorkerDirectory.create(
                        settings.coordinator().lease(),
                        new ExecutingFiles(settings.storage().executing()),
                        workers),
                Addresses.DIRECTORY,
                CONTROL);
    }

    private ActorRef<CatalogueCommand> startCatalogue() {
        Behavior<CatalogueCommand> keeper = Behaviors.setup(context -> CatalogueKeeper.create(
                settings.storage(), settings.coordinator(), workers.loads(), leftovers, index.orElseThrow()));
        if (Addresses.isAlone(system)) {
            return system.systemActorOf(keeper, CATALOGUE, ACTORS);
        }
        return ClusterSingleton.get(system)
                .init(SingletonActor.of(keeper, CATALOGUE)
                        .withSettings(ClusterSingletonSettings.create(system)
                                .withRole(NodeSettings.COORDINATOR)
                                .withDataCenter(DataCentres.COORDINATORS))
                        .withProps(ACTORS));
    }

    /** The node's own session has no guard before it. */
    private ActorRef<GatewayCommand> startGateway(ActorRef<DirectoryCommand> directory, LocalAccessCheck inspection) {
        VersionAnnouncement.hang(system);

        ActorRef<GatewayCommand> code = Addresses.isAlone(system)
                ? system.deadLetters()
                : system.systemActorOf(CodeReceiver.create(settings), "akkord-code", DispatcherSelector.blocking());
        Behavior<GatewayCommand> behavior =
                Gateway.create(catalogue, directory, code, index, () -> askedToLeave.complete(null));
        String name = Addresses.gateway(VersionAnnouncement.own(system).protocol());
        if (Addresses.isAlone(system)) {
            return system.systemActorOf(RequestBarrier.before(behavior, uncommitted), name, ACTORS);
        }
        ActorRef<GatewayCommand> gateway = system.systemActorOf(behavior, "akkord-inner-gateway", ACTORS);
        system.systemActorOf(Guard.create(inspection, gateway, catalogue), name, ACTORS);
        return gateway;
    }

    /** A session on the cluster that the node belongs to. */
    public ClusterSession session() {
        return session;
    }

    /** Gives this reason to all who wait for the session or use it later. */
    public void fail(String why) {
        session.fail(why);
    }

    /** Whether this node has the lowest address of the coordinators, and so reports what only one of them should. */
    public boolean isFirstCoordinator() {
        return Members.coordinators(system).indexOf(system.address()) == 0;
    }

    /** Those that are registered here; none unless the node is a coordinator. */
    public LatestWorkers workers() {
        return workers;
    }

    /** Completes when every coordinator has registered the worker; never if there is no worker. */
    public CompletionStage<Void> registered() {
        return registered.minimalCompletionStage();
    }

    /** Completes when the worker found no coordinator for too long: it needs a new actor system. */
    public CompletionStage<Void> orphaned() {
        return orphaned.minimalCompletionStage();
    }

    /** Completes when somebody wants this node to leave in good order. */
    public CompletionStage<Void> askedToLeave() {
        return askedToLeave.minimalCompletionStage();
    }

    /**
     * Says that the worker is about to leave: it is given no more tasks, and gives back what has not started. Completes when
     * its bodies have ended and what only it holds is with others; at once if there is no worker. It may also never do.
     */
    public CompletionStage<Void> drain() {
        workerRole.ifPresent(role -> role.drain(mayLeave));
        return roles.contains(NodeSettings.WORKER)
                ? mayLeave.minimalCompletionStage()
                : CompletableFuture.<Void>completedFuture(null).minimalCompletionStage();
    }

    /** Ends the graphs of callers that wait. Completes when that is committed, and so is all that ran ahead of its commit. */
    public CompletionStage<Void> endCalls() {
        return session.endCalls().runAfterBoth(uncommitted.close(), () -> {});
    }

    /** Completes when the ends of graphs that clients know are in the catalogue, or cannot be for now. */
    public CompletionStage<Void> settle() {
        return roles.contains(NodeSettings.COORDINATOR)
                ? CatalogueSettling.settled(
                        system, catalogue, !settings.storage().backend().isShared())
                : CompletableFuture.<Void>completedFuture(null).minimalCompletionStage();
    }

    /**
     * Ends what was started outside the actor system, and the worker: a system that is being ended must not keep the
     * lease that the next one takes over. The other actors end with the system. The session is left for the next one, or to
     * be closed.
     */
    @Override
    public void close() {
        workerRole.ifPresent(WorkerRole::stop);
        if (ownTransferServer != null) {
            ownTransferServer.close();
        }
    }
}
