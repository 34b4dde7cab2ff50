package io.akkord.execution.inline;

import io.akkord.api.GraphId;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.ReplyInbox;
import io.akkord.core.time.Timers;
import io.akkord.execution.client.GatewayClient;
import io.akkord.execution.client.Gateways;
import io.akkord.execution.client.ResultTransfer;
import io.akkord.execution.coordination.CoordinationClient;
import io.akkord.execution.inline.store.InlineCoordination;
import io.akkord.execution.loop.EventLoop;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.transfer.Intake;
import io.akkord.execution.transfer.TransferException;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reaches the coordinator of an inline cluster from one process. It never gives up, since the coordinator is in the same JVM. */
final class InlineClient extends GatewayClient implements Gateways, ResultTransfer {
    final InlineCluster cluster;
    private final LoopProcess process;

    InlineClient(InlineCluster cluster, LoopProcess process) {
        super(new InlineClientRuntime(cluster, process), EventLoop.FOREVER, Optional.empty());
        this.cluster = cluster;
        this.process = process;
    }

    @Override
    protected Gateways gateways() {
        return this;
    }

    @Override
    public CoordinationClient newCoordinationClient() {
        return InlineCoordination.client(process, cluster::tell);
    }

    @Override
    public int way() {
        return 0;
    }

    @Override
    public void avoid(int way) {}

    @Override
    public void tell(int way, GatewayCommand command) {
        if (process.isAlive()) {
            if (command instanceof GatewayCommand.ToGraph to && givesWork(to.command())) {
                cluster.callers.put(to.graph(), Thread.currentThread());
            }
            cluster.tell(command);
        }
    }

    private static boolean givesWork(GraphCommand command) {
        return switch (command) {
            case GraphCommand.SubmitGraph _, GraphCommand.ExtendGraph _, GraphCommand.SendSignal _ -> true;
            case GraphCommand.SubmitPart _,
                    GraphCommand.SealGraph _,
                    GraphCommand.SignalPart _,
                    GraphCommand.GetStored _,
                    GraphCommand.SignalWithStart _,
                    GraphCommand.WorkerFrame _,
                    GraphCommand.WakeGraph _,
                    GraphCommand.PruneGraph _,
                    GraphCommand.Subscription _,
                    GraphCommand.Question _,
                    GraphCommand.Report _,
                    GraphCommand.Intervention _,
                    GraphCommand.OfTask _,
                    GraphCommand.OfSchedule _,
                    GraphCommand.Local _ -> false;
        };
    }

    @Override
    public CompletionStage<ClientReply> ask(
            int way, Function<Recipient<ClientReply>, GatewayCommand> question, Duration tryTime) {
        CompletableFuture<ClientReply> answer = new CompletableFuture<>();
        Timers.Timer timeout = process.after(tryTime, () -> answer.completeExceptionally(new TimeoutException()));
        tell(way, question.apply(process.recipient(reply -> {
            timeout.cancel();
            answer.complete(reply);
        })));
        return answer;
    }

    @Override
    public <T> CompletionStage<T> forUser(CompletionStage<T> answer) {
        cluster.loop.keepRunningUntil(answer);
        return super.forUser(answer);
    }

    @Override
    public Optional<ReplyInbox> openInbox(Consumer<ClientReply> receiver) {
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        cluster.loop.keepRunningUntil(closed);
        return Optional.of(new ReplyInbox(process.recipient(receiver), () -> closed.complete(true)));
    }

    @Override
    public Recipient<ClientReply> nobody() {
        return reply -> {};
    }

    @Override
    public boolean isAlone() {
        return true;
    }

    @Override
    public CompletionStage<?> probe() {
        return CompletableFuture.completedFuture(true);
    }

    @Override
    public String describe() {
        return "this inline session";
    }

    @Override
    public CompletionStage<Intake.Taken> fetch(ClientReply.ResultAt place, ValueCodec codec) {
        return CompletableFuture.supplyAsync(
                () -> cluster.network
                        .fetch(place.host(), place.graph(), place.task(), codec)
                        .orElseThrow(() -> new TransferException(
                                TransferException.Reason.UNREACHABLE,
                                "the result of task " + place.task() + " of graph " + place.graph() + " cannot be read",
                                null)),
                process::execute);
    }

    @Override
    public Optional<Throwable> original(GraphId graph, ClientReply.ResultFailed failed) {
        return cluster.exceptions.find(graph, failed);
    }

    /** With a seed, what is pruned must not depend on the garbage collector. */
    @Override
    protected void handedOut(GraphId graph) {
        if (!cluster.isConcurrent()) {
            cluster.handles.add(graph);
        }
    }

    /** Tests may compare tokens with fixed texts, such as {@code order-7-0}. */
    @Override
    protected boolean isFirstUseOf(GraphId name) {
        return !name.isTransient() && !cluster.deletedNames.contains(name);
    }
}
