package io.akkord.execution.client;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Operation0;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Results;
import io.akkord.api.Stateful;
import io.akkord.api.Task;
import io.akkord.api.TaskFuture;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.TaskNames;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.log.Notice;
import io.akkord.execution.trace.GraphSpans;
import io.akkord.execution.value.state.Aliases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A growing graph of the cluster. Extensions are numbered, and sent without waiting for the acknowledgement of those before
 * them, so that many get into one event of the journal; a large one, or one that has overtaken another, waits for them. The
 * caller does not. Safe for use by several threads.
 */
final class ClusterOpenGraph implements OpenGraph {

    /** Extensions that may be unacknowledged. */
    private static final int WINDOW = 256;

    /** Of a graph that was never submitted to the coordinators know nothing, or what another program has made of it. */
    private static final CompletionStage<ClientReply> NOTHING_TO_SEAL = CompletableFuture.completedFuture(null);

    private final GatewayClient gateway;
    private final ClusterTasks tasks;
    private final Submitter submitter;
    private final PendingCalls calls;
    private final GraphId id;
    private final long life;
    private final SubmissionTerms terms;
    private final GraphCompiler compiler;
    private final Consumer<Task<?>> check;
    private volatile boolean isReplaying;
    private long extensions;
    private CompletionStage<GraphStatus> last = CompletableFuture.completedFuture(null);
    /** Those sent last, by their number modulo the window. */
    private final List<CompletionStage<GraphStatus>> latest = new ArrayList<>(Collections.nCopies(WINDOW, last));

    private Optional<CompletionStage<ClientReply>> sealing = Optional.empty();

    ClusterOpenGraph(
            GatewayClient gateway,
            ResultFetcher fetcher,
            Submitter submitter,
            PendingCalls calls,
            GraphCompiler compiler,
            GraphId id,
            long life,
            SubmissionTerms terms,
            Consumer<Task<?>> check) {
        this.check = check;
        this.gateway = gateway;
        this.tasks = new ClusterTasks(gateway, fetcher, id);
        this.submitter = submitter;
        this.calls = calls;
        this.id = id;
        this.life = life;
        this.terms = terms;
        this.compiler = compiler;
    }

    @Override
    public GraphId id() {
        return id;
    }

    @Override
    public <T> TaskFuture<T> submit(Task<T> task) {
        check.accept(task);
        TaskFuture<T> future = extend(task);
        gateway.runtime().settle();
        return future;
    }

    private synchronized <T> TaskFuture<T> extend(Task<T> task) {
        if (sealing.isPresent()) {
            throw new GraphRejectedException(
                    "graph " + id + " is sealed and accepts no further tasks; open a new graph");
        }
        String name = task.key().orElse(TaskNames.ofExtension(extensions));
        GraphSegment segment = compiler.extend(Map.of(name, task));
        long sequence = extensions++;
        CompletionStage<GraphStatus> sent = sequence == 0
                ? GraphSpans.submit(id, segment, this::sendFirst)
                : send(sequence, Submitter.Encoded.of(segment));
        if (sequence == 0) {
            sent.thenAccept(accepted -> StatusWatch.start(gateway, id.value(), status -> {}, lost -> {}));
        }
        String number = TaskNames.ofNumber(compiler.numberOf(task));
        last = sent;
        calls.sending(sent);
        return new ClusterFuture<>(gateway, tasks, name, task, sent.thenApply(accepted -> number));
    }

    @Override
    public <S> Stateful<S> stateful(String name, Operation0<S> constructor) {
        refuseIfCalledBefore(name);
        return OpenGraph.super.stateful(name, constructor);
    }

    @Override
    public <S> Stateful<S> statefulOf(String name, S first) {
        refuseIfCalledBefore(name);
        Stateful<S> object = OpenGraph.super.statefulOf(name, first);
        try {
            Aliases.refuse(first);
        } catch (OperationRefusedException shared) {
            // Releases accept such a state, which is harmless if no method changes the shared object.
            Notice.give("In the first state of the stateful object " + name + ", " + shared.getMessage() + ".");
        }
        return object;
    }

    @Override
    public OpenGraph replayingCalls() {
        isReplaying = true;
        return this;
    }

    /** Calls are identified by their position, so a new call would get the answer of an earlier one. */
    private void refuseIfCalledBefore(String name) {
        if (!isReplaying && terms.options().id().isPresent() && hasTask(name + "@1")) {
            throw new GraphRejectedException("the stateful object " + name + " of graph " + id
                    + " has been called before, and cannot take new calls. Call replayingCalls() on the graph if this"
                    + " program repeats its calls from the first one. Otherwise, cancel the graph and continue from"
                    + " Stateful.lastState, or use Session.entity");
        }
    }

    private boolean hasTask(String key) {
        try {
            gateway.finish(tasks.status(key));
            return true;
        } catch (GraphNotFoundException absent) {
            return false;
        }
    }

    private CompletionStage<GraphStatus> sendFirst(GraphSegment segment) {
        Supplier<CompletionStage<GraphStatus>> sending = () -> send(0, Submitter.Encoded.of(segment));
        return terms.options().id().isPresent() ? new KeptCode(gateway).around(id, segment, sending) : sending.get();
    }

    /** At once, if it is small and not too many are under way; again, behind the one before, if it came before that. */
    private CompletionStage<GraphStatus> send(long sequence, Submitter.Encoded encoded) {
        CompletionStage<GraphStatus> before = last;
        Supplier<CompletionStage<GraphStatus>> sending =
                () -> submitter.send(id.value(), sequence, encoded, closing(sequence, encoded));
        int place = (int) (sequence % WINDOW);
        CompletionStage<GraphStatus> sent = encoded.parts().size() > 1
                ? before.thenCompose(done -> sending.get())
                : latest.get(place)
                        .thenCompose(room -> sending.get())
                        .exceptionallyCompose(error -> Results.causeOf(error) instanceof GraphRejectedException
                                ? before.thenCompose(done -> sending.get())
                                : CompletableFuture.failedFuture(error));
        latest.set(place, sent);
        return sent;
    }

    private Submitter.Closing closing(long sequence, Submitter.Encoded encoded) {
        int parts = encoded.parts().size();
        if (sequence > 0) {
            return (part, client) -> new GraphCommand.ExtendGraph(sequence, parts, encoded.digest(), part, client);
        }
        return terms.closing(encoded, true, life);
    }

    @Override
    public CompletionStage<GraphStatus> seal() {
        return gateway.forUser(sealAndWatch());
    }

    private synchronized CompletionStage<GraphStatus> sealAndWatch() {
        if (extensions == 0) {
            sealing = Optional.of(NOTHING_TO_SEAL);
            return CompletableFuture.completedFuture(new GraphStatus(
                    id, GraphStatus.State.COMPLETED, 0, 0, 0, 0, 0, 0, 0, 0, Optional.of("it has no tasks")));
        }
        CompletableFuture<GraphStatus> ended = new CompletableFuture<>();
        sendSeal().whenComplete((reply, error) -> {
            if (error != null) {
                ended.completeExceptionally(error);
            } else {
                StatusWatch.start(gateway, id.value(), status -> end(ended, status), ended::completeExceptionally);
            }
        });
        return ended;
    }

    /** Once; completes when the journal has it, and with it all that was submitted. */
    private CompletionStage<ClientReply> sendSeal() {
        long sequence = extensions;
        CompletionStage<ClientReply> sent = sealing.orElseGet(() -> last.thenCompose(
                        before -> gateway.ask(id.value(), client -> new GraphCommand.SealGraph(sequence, client)))
                .thenApply(reply -> {
                    if (reply instanceof ClientReply.Accepted) {
                        return reply;
                    }
                    throw ResultFetcher.exception(reply);
                }));
        sealing = Optional.of(sent);
        return sent;
    }

    private static void end(CompletableFuture<GraphStatus> ended, GraphStatus status) {
        if (status.state().isFinal()) {
            ended.complete(status);
        }
    }

    /** Returns when the journal has all that was submitted, so that whoever closes the session next loses nothing. */
    @Override
    public void close() {
        CompletionStage<ClientReply> sent;
        synchronized (this) {
            sent = extensions == 0 ? NOTHING_TO_SEAL : sendSeal();
            sealing = Optional.of(sent);
        }
        try {
            gateway.finish(sent);
        } catch (AkkordException e) {
            throw new AkkordException(
                    "some submitted tasks were not added to graph " + id + ", and it is not sealed: " + e.getMessage(),
                    e);
        }
    }
}
