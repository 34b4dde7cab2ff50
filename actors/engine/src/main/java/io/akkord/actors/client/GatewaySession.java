package io.akkord.actors.client;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.jackson.JacksonSource;
import io.akkord.actors.node.TransferChannel;
import io.akkord.api.Coordination;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.core.access.Pass;
import io.akkord.core.explain.Explanation;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.Provenance;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.client.ClientSession;
import io.akkord.execution.client.ResultFetcher;
import io.akkord.execution.code.ProgramOrigin;
import io.akkord.execution.coordination.CoordinationClient;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.operation.ProgramClasses;
import io.akkord.execution.transfer.Intake;
import io.akkord.execution.transfer.TransferClient;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** A session through the gateways of a cluster; the same from inside and from outside. */
public final class GatewaySession extends ClientSession implements ClusterSession {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration FOR_EVER = Duration.ofDays(36_500);

    /** A long journal takes a while to read. */
    private static final Duration EXPLAIN_TRY = Duration.ofSeconds(30);

    private final ActorGatewayClient gateway;

    /** Asks for tasks: a workflow waits for a coordinator, however long that is away. */
    private final ActorGatewayClient patient;

    /** Holds the locks and places of this process. */
    private final ActorGatewayClient coordinating;

    private final TransferClient transfer;
    private final ValueCodec codec;

    /** Gives an encoder for a graph of at most the given version. */
    private volatile Function<Conventions, ValueEncoder> encoders;

    private final BooleanSupplier isInTask;

    /** The clients of a session; a node's own session shares them with those of its tasks. */
    private record Clients(ActorGatewayClient asking, ActorGatewayClient patient, ActorGatewayClient coordinating) {
        Clients(ActorGatewayClient own, ActorGatewayClient patient) {
            this(own, patient, own);
        }
    }

    private GatewaySession(Clients clients, TransferClient transfer, ValueCodec codec, BooleanSupplier isInTask) {
        super(
                clients.asking(),
                (at, values) -> transfer.fetch(at.host(), at.port(), at.graph(), at.task(), Intake.value(values)),
                codec);
        this.gateway = clients.asking();
        this.patient = clients.patient();
        this.coordinating = clients.coordinating();

        this.transfer = transfer;
        this.codec = codec;
        this.encoders = values -> encoder(ProgramCode.NONE, values);

        this.isInTask = isInTask;
    }

    private GatewaySession(ActorSystem<?> system, Clients clients, Handshake handshake, BooleanSupplier isInTask) {
        this(
                clients,
                TransferChannel.client(handshake),
                new ValueCodec(AllowList.everything(), ProgramClasses.ofThisThread(), JacksonSource.of(system)),
                isInTask);
    }

    /**
     * A session through the gateway of this node, until it is closed: it can outlive the actor system.
     *
     * @param isInTask whether the thread that asks runs a task of this node
     */
    public static GatewaySession inside(
            ActorSystem<?> system, ActorRef<GatewayCommand> gateway, Handshake handshake, BooleanSupplier isInTask) {
        Clients clients = new Clients(
                new ActorGatewayClient(system, List.of(gateway), PATIENCE),
                new ActorGatewayClient(system, List.of(gateway), FOR_EVER));
        return new GatewaySession(system, clients, handshake, isInTask);
    }

    /**
     * A session from outside the cluster, which ends with its actor system.
     *
     * @param paths of the gateways of some coordinators, such as {@code akka://akkord@host:port/system/akkord-gateway-5}
     * @param pass proves the name that its graphs belong to
     */
    public static ClusterSession outside(
            ActorSystem<?> system, List<String> paths, Handshake handshake, Optional<Supplier<Pass>> pass) {

        DirectConnections.get(system).listen(handshake);
        ActorGatewayClient client = new ActorGatewayClient(system, resolve(system, paths), PATIENCE, pass);
        GatewaySession session = new GatewaySession(system, new Clients(client, client), handshake, () -> false);
        session.gateway.endWithSystem();
        if (pass.isPresent()) {
            ProgramCode owned = ProgramCode.NONE.from(session.provenance(GatewaySession.class));
            session.encoders = values -> session.encoder(owned, values);
        }
        return session;
    }

    private static List<ActorRef<GatewayCommand>> resolve(ActorSystem<?> system, List<String> paths) {
        return paths.stream()
                .map(ActorRefResolver.get(system)::<GatewayCommand>resolveActorRef)
                .toList();
    }

    /** Lets a session from outside the cluster continue through other gateways. */
    public void redirect(List<String> paths) {
        gateway.moveTo(gateway.system(), resolve(gateway.system(), paths));
    }

    /** For a task of this node, in its thread: values and graphs have the classes of its own graph. Not to be closed. */
    public Session forTask(ValueCodec codec, ProgramCode program) {
        GatewaySession session =
                new GatewaySession(new Clients(patient, patient, coordinating), transfer, codec, () -> false);
        Conventions inherited = program.conventions().inherited();
        session.encoders = values -> new OperationEncoder(
                codec.forGraph(values.equals(Conventions.DEFAULT) ? inherited : values), program.following(inherited));
        return session;
    }

    @Override
    public Session withProgramOf(GraphId graph) {

        ProgramCode program = programOf(graph);
        GatewaySession view =
                new GatewaySession(new Clients(gateway, patient, coordinating), transfer, codec, isInTask);
        view.encoders = values -> encoder(program, values);
        return view;
    }

    @Override
    public ClusterSession onBehalfOf(Pass pass) {
        ActorGatewayClient client = gateway.onBehalfOf(pass);
        return new GatewaySession(new Clients(client, client), transfer, codec, () -> false);
    }

    @Override
    protected ValueEncoder graphEncoder(Conventions values) {
        return encoders.apply(values);
    }

    @Override
    protected boolean isInTask() {
        return isInTask.getAsBoolean();
    }

    /** The node has another actor system, and a gateway there: everything that was begun goes on by that one. */
    public void moveTo(ActorSystem<?> system, ActorRef<GatewayCommand> other) {
        gateway.moveTo(system, List.of(other));
        patient.moveTo(system, List.of(other));
    }

    @Override
    public CompletionStage<List<GraphStatus>> recentGraphs() {
        return gateway.forUser(gateway.askGateway(GatewayCommand.ListAll::new, Duration.ofSeconds(5))
                .thenApply(reply -> {
                    if (reply instanceof ClientReply.Graphs graphs) {
                        return graphs.graphs();
                    }
                    throw ResultFetcher.exception(reply);
                }));
    }

    @Override
    public CompletionStage<Optional<List<String>>> askToLeave(String node) {
        return GatewayAdmin.askToLeave(gateway, node);
    }

    @Override
    public ClusterAdmin admin() {
        return new GatewayAdmin(gateway, transfer);
    }

    @Override
    public CompletionStage<Explanation> explain(GraphId graph, String task) {
        return gateway.forUser(ResultFetcher.withKey(
                        task,
                        () -> gateway.ask(
                                graph.value(), client -> new GraphCommand.ExplainTask(task, client), EXPLAIN_TRY))
                .thenApply(reply -> {
                    if (reply instanceof ClientReply.Explained explained) {
                        return explained.explanation();
                    }
                    throw reply instanceof ClientReply.ResultMissing missing
                            ? new GraphNotFoundException(missing.message())
                            : ResultFetcher.exception(reply);
                }));
    }

    @Override
    public Coordination coordination() {
        return coordinating.coordination().coordination(codec.forSharedValues());
    }

    /** For the permits of this node's worker: it goes on when the session is closed. */
    public CoordinationClient newCoordinationClient() {
        return gateway.newCoordinationClient();
    }

    @Override
    public void sendCodeOf(Class<?> caller) {
        CodeSender sender = new CodeSender(gateway);
        List<Class<?>> callers = ProgramOrigin.callers(caller);
        Provenance provenance = provenance(caller);
        encoders = values -> new SendingEncoder(encoder(ProgramCode.NONE, values), sender, callers, provenance);
    }

    @Override
    public void useChildProcesses() {
        encoders = values -> encoder(ProgramCode.NONE, values).forChildProcesses();
    }

    private Provenance provenance(Class<?> caller) {
        Provenance account = ProgramOrigin.provenance(caller);
        return gateway.pass()
                .map(own -> new Provenance(own.name(), account.program()))
                .orElse(account);
    }

    @Override
    public CompletionStage<Void> endCalls() {
        return cancelCalls();
    }

    /** Gives this reason to all who wait for an answer or ask later. */
    public void fail(String why) {
        gateway.end(why);
        patient.end(why);
    }

    @Override
    public void close() {
        gateway.close();
        patient.close();
        transfer.close();
    }
}
