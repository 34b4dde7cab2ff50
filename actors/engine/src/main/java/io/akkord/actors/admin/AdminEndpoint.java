package io.akkord.actors.admin;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.guard.LocalAccessCheck;
import io.akkord.actors.measure.MeasurementFiles;
import io.akkord.actors.membership.AdminLookup;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.actors.statistics.ObservedWorker;
import io.akkord.actors.statistics.WorkerMetrics;
import io.akkord.api.AkkordException;
import io.akkord.api.Results;
import io.akkord.core.access.Pass;
import io.akkord.core.admin.NodeReport;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.execution.checkpoint.CodeFiles;
import io.akkord.execution.checkpoint.StateFiles;
import io.akkord.persistence.store.GraphIndex;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** The actor of a node that answers operators. It has no state, and waits for nothing: answers are sent by whoever finds them. */
public final class AdminEndpoint {
    private static final int PAGE_FILES = 1500;

    /**
     * What the endpoint needs of its node.
     *
     * @param host its worker; empty if it has none
     * @param transferPort where stored results are served
     * @param index of the journal; empty unless the node is a coordinator
     */
    public record Node(
            NodeSettings settings,
            ActorRef<DirectoryCommand> directory,
            Optional<? extends ObservedWorker> host,
            int transferPort,
            LocalAccessCheck inspection,
            Optional<GraphIndex> index,
            Function<AdminCommand.SearchGraphs, CompletionStage<AdminReply>> search) {
        Supplier<Optional<WorkerMetrics>> worker() {
            return () -> host.map(ObservedWorker::figures);
        }
    }

    private final ActorContext<AdminCommand> context;
    private final Node node;

    private AdminEndpoint(ActorContext<AdminCommand> context, Node node) {
        this.context = context;
        this.node = node;
    }

    /** Before the gateway starts: {@link AdminLookup} takes a gateway for proof of an endpoint. */
    public static void start(ActorSystem<?> system, Node node) {
        Behavior<AdminCommand> behavior =
                Behaviors.setup(context -> Behaviors.receiveMessage(new AdminEndpoint(context, node)::onCommand));
        system.systemActorOf(behavior, AdminLookup.NAME, Props.empty());
    }

    private Behavior<AdminCommand> onCommand(AdminCommand command) {
        if (command instanceof AdminCommand.Signed signed) {
            take(signed.command(), Optional.of(signed.pass()));
        } else {
            take(command, Optional.empty());
        }
        return Behaviors.same();
    }

    private void take(AdminCommand command, Optional<Pass> pass) {
        Optional<String> refusal = node.inspection().refusal(command, pass);
        if (refusal.isPresent()) {
            command.replyTo().tell(new AdminReply.Refused(refusal.get()));
        } else if (command instanceof AdminCommand.Identify) {
            command.replyTo().tell(node.inspection().identify(pass));
        } else if (command instanceof AdminCommand.GetEnd get) {
            Adapter.actorOf(context, HistoryEnd.props(get));
        } else {
            CompletableFuture.completedStage(command)
                    .thenCompose(this::answer)
                    .exceptionally(error -> failed(Results.causeOf(error)))
                    .thenAccept(reply -> command.replyTo().tell(reply));
        }
    }

    /** The message of a plain {@link AkkordException} is complete, whereas other exceptions need their class name. */
    private static AdminReply failed(Throwable cause) {
        return new AdminReply.Failed(
                cause.getClass() == AkkordException.class ? String.valueOf(cause.getMessage()) : cause.toString());
    }

    private CompletionStage<AdminReply> answer(AdminCommand command) {
        ActorSystem<?> system = context.getSystem();
        LiveJournal journal = new LiveJournal(system, node.settings().storage().backend());
        switch (command) {
            case AdminCommand.GetNodes _ -> {
                return new NodeSurvey(system).nodes(node.directory());
            }
            case AdminCommand.GetActivity get -> {
                return new WorkerQuestions(system, node.directory(), node.host()).activity(get);
            }
            case AdminCommand.ConvertSignal signal -> {
                return new WorkerQuestions(system, node.directory(), node.host()).convert(signal);
            }
            case AdminCommand.GetWorkload get -> {
                return new WorkloadSurvey(system, node.worker()).answer(get);
            }
            case AdminCommand.GetPools get -> {
                return PoolReports.get(system).answer(get);
            }
            case AdminCommand.ListHistories(var behind, var _) -> {
                return journal.histories(behind);
            }
            case AdminCommand.ListNames(var behind, var _) -> {
                return LiveJournal.names(node.index().orElseThrow(), behind);
            }
            case AdminCommand.SearchGraphs search -> {
                return node.search().apply(search);
            }
            case AdminCommand.ReadEvents read -> {
                return journal.events(read);
            }
            case AdminCommand.ReadMeasurements(var file, var offset, var _) -> {
                return fromFiles(
                        () -> MeasurementFiles.beside(node.settings().storage().journal())
                                .read(file, offset));
            }
            case AdminCommand.ListStateFiles(var stream, var behind, var _) -> {
                return fromFiles(() -> new AdminReply.StateFileNames(stateFiles().of(stream).stream()
                        .filter(file -> file.compareTo(behind) > 0)
                        .limit(PAGE_FILES)
                        .toList()));
            }
            case AdminCommand.ReadStateFile(var file, var offset, var _) -> {
                return fromFiles(() -> new AdminReply.StateBytes(stateFiles().read(file, offset)));
            }
            case AdminCommand.ReadCode(var hash, var offset, var _) -> {
                CodeFiles code = new CodeFiles(node.settings().storage().checkpoints());
                return fromFiles(() -> new AdminReply.StateBytes(code.read(hash, offset)));
            }
            case AdminCommand.GetLoad _,
                    AdminCommand.Identify _,
                    AdminCommand.GetEnd _,
                    AdminCommand.LocateResults _,
                    AdminCommand.Signed _ -> {}
        }
        return CompletableFuture.completedStage(
                command instanceof AdminCommand.LocateResults
                        ? new AdminReply.ResultsAt(node.settings().transfer().host(), node.transferPort())
                        : new AdminReply.Load(load()));
    }

    private StateFiles stateFiles() {
        return new StateFiles(node.settings().storage().checkpoints());
    }

    private CompletionStage<AdminReply> fromFiles(Callable<AdminReply> reading) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return reading.call();
                    } catch (Exception e) {
                        return new AdminReply.Failed(e.toString());
                    }
                },
                context.getSystem().dispatchers().lookup(DispatcherSelector.blocking()));
    }

    private NodeReport.Load load() {
        Runtime jvm = Runtime.getRuntime();
        Optional<WorkerMetrics> worker = node.worker().get();
        return new NodeReport.Load(
                worker.map(WorkerMetrics::busySlots).orElse(0),
                worker.map(WorkerMetrics::memoryBytes).orElse(0L),
                worker.map(WorkerMetrics::diskBytes).orElse(0L),
                jvm.totalMemory() - jvm.freeMemory(),
                jvm.maxMemory());
    }
}
