package io.akkord.execution.client;

import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphDamagedException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Sharing;
import io.akkord.api.TaskStatus;
import io.akkord.api.internal.UnicodeText;
import io.akkord.core.await.ExposedValues;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.call.OutputNames;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A handle on a graph of the cluster. */
final class ClusterGraphHandle<T> implements GraphHandle<T>, OutputNames {
    private static final Duration SUBMISSION_POLL = Duration.ofMillis(250);

    /** In chars. A longer remark could exceed the size of a message, and the request would never arrive. */
    private static final int LONGEST_REMARK = 20_000;

    private final GatewayClient gateway;
    private final ResultFetcher fetcher;
    private final GraphId id;
    private final Function<Map<String, Object>, T> shape;
    private final Optional<List<String>> outputs;
    private final Map<String, CompletionStage<ClientReply>> early;
    private final Supplier<ProgramCode> program;

    /**
     * A handle.
     *
     * @param shape makes the handle's result of the map of outputs
     * @param outputs their names, if they are known; they are asked for otherwise
     * @param early results that were asked for already, by output
     * @param program sends the code of the session's program
     */
    ClusterGraphHandle(
            GatewayClient gateway,
            ResultFetcher fetcher,
            GraphId id,
            Function<Map<String, Object>, T> shape,
            Optional<List<String>> outputs,
            Map<String, CompletionStage<ClientReply>> early,
            Supplier<ProgramCode> program) {
        this.program = program;
        this.gateway = gateway;
        this.fetcher = fetcher;
        this.id = id;
        this.shape = shape;
        this.outputs = outputs;
        this.early = early;
    }

    @Override
    public GraphId id() {
        return id;
    }

    @Override
    public CompletionStage<GraphStatus> status() {
        return gateway.forUser(present());
    }

    @Override
    public CompletionStage<List<TaskStatus>> tasks() {
        return gateway.forUser(
                present().thenCompose(known -> new ClusterTasks(gateway, fetcher, id).all(new ArrayList<>())));
    }

    private CompletionStage<GraphStatus> present() {
        return gateway.ask(id.value(), GraphCommand.GetStatus::new).thenApply(reply -> {
            if (reply instanceof ClientReply.Status status) {
                return known(status.status());
            }
            throw ResultFetcher.exception(reply);
        });
    }

    private GraphStatus known(GraphStatus status) {
        if (status.epoch() == 0) {
            throw ResultFetcher.unknown(id);
        }
        return status;
    }

    /** A damaged graph has no counts, but the listener is told that it is damaged and why. */
    @Override
    public void onProgress(Consumer<GraphStatus> listener) {
        StatusWatch.start(gateway, id.value(), listener, lost -> {
            if (lost instanceof GraphDamagedException) {
                listener.accept(new ClientReply.Damaged(String.valueOf(lost.getMessage())).asStatus(id));
            }
        });
        gateway.runtime().settle();
    }

    @Override
    public CompletionStage<T> result() {
        return gateway.forUser(fetch());
    }

    /** Nothing can be attached here, so no thread is needed for callbacks. */
    @Override
    public T await() {
        return gateway.finish(fetch());
    }

    private CompletionStage<T> fetch() {
        return outputNames()
                .thenCompose(names -> Outputs.fetch(names, this::output))
                .thenApply(shape);
    }

    @Override
    public CompletionStage<List<String>> outputNames() {
        return outputs.<CompletionStage<List<String>>>map(CompletableFuture::completedFuture)
                .orElseGet(() -> submitted().thenCompose(status -> outputsFrom(new ArrayList<>())));
    }

    /** A graph that another client is still sending has no outputs yet, and one that was cancelled meanwhile never gets any. */
    private CompletionStage<GraphStatus> submitted() {
        return present().thenCompose(status -> {
            if (status.state() == GraphStatus.State.CANCELLED && status.tasks() == 0) {
                throw new GraphCancelledException("graph " + id + " was cancelled before it had any task");
            }
            return status.state() == GraphStatus.State.SUBMITTING
                    ? CompletableFuture.completedFuture(status)
                            .thenComposeAsync(
                                    early -> submitted(), gateway.runtime().after(SUBMISSION_POLL))
                    : CompletableFuture.completedFuture(status);
        });
    }

    private CompletionStage<@Nullable Object> output(String name) {
        CompletionStage<ClientReply> asked = early.get(name);
        return asked == null ? fetcher.result(id, name) : fetcher.result(id, name, asked);
    }

    private CompletionStage<List<String>> outputsFrom(List<String> before) {
        return gateway.ask(id.value(), client -> new GraphCommand.GetOutputs(before.size(), client))
                .thenCompose(reply -> {
                    if (!(reply instanceof ClientReply.Outputs page)) {
                        throw ResultFetcher.exception(reply);
                    }
                    before.addAll(page.names());
                    return before.size() >= page.total() || page.names().isEmpty()
                            ? CompletableFuture.completedFuture(before)
                            : outputsFrom(before);
                });
    }

    @Override
    public CompletionStage<Object> result(String key) {
        return gateway.forUser(fetcher.result(id, key));
    }

    @Override
    public CompletionStage<GraphStatus> acceptChanged(String by) {
        return acceptChanged(Map.of(), by);
    }

    @Override
    public CompletionStage<GraphStatus> acceptChanged(Map<String, String> successors, String by) {
        return gateway.forUser(control().acceptChanged(Map.copyOf(successors), bounded(by)));
    }

    @Override
    public CompletionStage<GraphStatus> resolveDivergence(Resolution resolution, String by) {
        long request = gateway.runtime().unique();
        return gateway.forUser(gateway.ask(
                        id.value(),
                        client -> new GraphCommand.ResolveDivergence(request, resolution, bounded(by), client))
                .thenApply(control()::accepted));
    }

    @Override
    public CompletionStage<GraphStatus> cancel(String reason) {
        return gateway.forUser(control().cancel(bounded(reason)));
    }

    @Override
    public CompletionStage<GraphStatus> terminate(String reason) {
        return gateway.forUser(control().terminate(bounded(reason)));
    }

    @Override
    public CompletionStage<GraphStatus> replaceCode(String by) {
        return gateway.forUser(control().replaceCode(program.get(), bounded(by)));
    }

    @Override
    public CompletionStage<GraphStatus> retry(String by) {

        return gateway.forUser(control().retry(bounded(by)));
    }

    @Override
    public <S> CompletionStage<Optional<S>> exposed(String name, Class<S> type) {
        CompletionStage<ClientReply> asked =
                gateway.ask(id.value(), client -> new GraphCommand.GetExposed(name, client));
        return gateway.forUser(asked.thenApply(reply -> {
            switch (reply) {
                case ClientReply.ResultInline value -> {
                    return Optional.of(ExposedValues.cast(name, fetcher.decode(value), type));
                }
                case ClientReply.Status(var status) -> {
                    known(status);
                    return Optional.empty();
                }
                case ClientReply.ResultAt _,
                        ClientReply.ResultStored _,
                        ClientReply.ResultFailed _,
                        ClientReply.ResultMissing _,
                        ClientReply.ResultCancelled _,
                        ClientReply.PartTaken _,
                        ClientReply.Accepted _,
                        ClientReply.Refused _,
                        ClientReply.Deleted _,
                        ClientReply.Damaged _,
                        ClientReply.Report _,
                        ClientReply.OfCluster _,
                        ClientReply.OfOutbox _ -> {}
            }
            throw ResultFetcher.exception(reply);
        }));
    }

    @Override
    public CompletionStage<GraphStatus> reset(String step, String by) {
        return gateway.forUser(control().reset(bounded(step), bounded(by)));
    }

    @Override
    public CompletionStage<List<String>> previewReset(String step) {
        return gateway.forUser(control().previewReset(bounded(step)));
    }

    @Override
    public CompletionStage<GraphStatus> reassign(Sharing change, String by) {
        return gateway.forUser(control().reassign(change, bounded(by)));
    }

    @Override
    public CompletionStage<GraphId> trigger(String by) {
        return gateway.forUser(control().trigger(bounded(by)));
    }

    @Override
    public CompletionStage<List<GraphId>> backfill(Instant from, Instant to, String by) {
        return gateway.forUser(control().backfill(from, to, bounded(by)));
    }

    private GraphControl control() {
        return new GraphControl(gateway, id, this::present);
    }

    private static String bounded(String remark) {
        return UnicodeText.abbreviate(remark, LONGEST_REMARK, "…");
    }
}
