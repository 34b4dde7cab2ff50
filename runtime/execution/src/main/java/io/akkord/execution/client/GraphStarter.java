package io.akkord.execution.client;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Task;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.ApplicationTransaction;
import io.akkord.api.internal.QueryLabel;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.access.StreamOwnership;
import io.akkord.core.graph.FormatVersion;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.core.message.DurationText;
import io.akkord.core.outbox.OutboxRequest;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.trace.GraphSpans;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Compiles and submits the graphs of a session, and makes their handles. Safe for use by several threads. */
final class GraphStarter {

    /** How often a call begins again that its cluster does not know any more. */
    private static final int MOST_LOSSES = 3;

    /** Outputs whose results are asked for with the submission. */
    private static final int MOST_EARLY = 4;

    private static final String PREFIX = "g-";

    private final GatewayClient gateway;
    private final ValueCodec codec;
    private final IntFunction<ValueEncoder> encoders;
    private final ResultFetcher fetcher;
    private final Submitter submitter;
    private final SharingDefaults sharing;
    private final GraphNames names;
    private final PendingCalls calls;
    private final KeptCode keptCode;

    GraphStarter(
            GatewayClient gateway,
            ValueCodec codec,
            IntFunction<ValueEncoder> encoders,
            ResultFetcher fetcher,
            Submitter submitter,
            SharingDefaults sharing) {
        this.sharing = sharing;
        this.gateway = gateway;
        this.codec = codec;
        this.encoders = encoders;
        this.fetcher = fetcher;
        this.submitter = submitter;
        this.names = new GraphNames(gateway.runtime()::unique);
        this.calls = new PendingCalls(gateway.runtime());
        this.keptCode = new KeptCode(gateway);
    }

    <T> T compute(Task<T> task) {
        return call(task, submitted -> calls.result(submitted.graph(), submitted.accepted()));
    }

    <T> T compute(Task<T> task, Duration limit) {
        long began = gateway.runtime().nanos();
        CompletionStage<?> contact = gateway.contact();
        if (!Results.awaitAny(List.of(contact), limit)) {
            throw new WaitTimeoutException("no coordinator answered within " + DurationText.of(limit)
                    + ", so the tasks were not submitted; increase the timeout, or check that the cluster is up");
        }
        gateway.runtime().await(contact);
        return call(task, submitted -> calls.result(submitted.graph(), submitted.accepted(), limit, began));
    }

    private <T> T call(Task<T> task, Function<Submitted<T>, T> result) {
        Submitted<T> submitted = startOne(task, GraphOptions.DEFAULT);
        for (int losses = 0; losses < MOST_LOSSES; losses++) {
            try {
                return submitted.await(result);
            } catch (GraphNotFoundException lost) {
                // Its caller waits, so nobody has deleted it: a failover of the journal's database has lost all of it.
                submitted = startOne(
                        task, GraphOptions.DEFAULT.withId(submitted.graph().id().value()));
            }
        }
        return submitted.await(result);
    }

    private enum Purpose {
        /** The caller waits for the result. */
        CALL,
        /** The caller waits until the journal has the graph. */
        SUBMISSION
    }

    /** A graph that is on its way. */
    private record Submitted<T>(
            GraphHandle<T> graph, CompletionStage<?> accepted, int version, AtomicBoolean isWanted) {
        /** A caller that has timed out or was interrupted must not leave a submission that waits for room. */
        <R> R await(Function<Submitted<T>, R> wait) {
            try {
                return wait.apply(this);
            } finally {
                isWanted.set(false);
            }
        }
    }

    <T> GraphHandle<T> submit(Graph graph, GraphOptions options, Function<Map<String, Object>, T> shape) {
        IntFunction<Submitted<T>> submission = version -> start(graph, options, shape, Purpose.SUBMISSION, version);
        Submitted<T> submitted = submission.apply(FormatVersion.CURRENT);
        return options.id().isPresent() ? acceptedInAnyVersion(submitted, submission) : accepted(submitted);
    }

    /** A name may belong to the graph that an older version built for the same program, which then continues. */
    private <T> GraphHandle<T> acceptedInAnyVersion(Submitted<T> submitted, IntFunction<Submitted<T>> submission) {
        try {
            return accepted(submitted);
        } catch (GraphRejectedException refused) {
            try {
                OptionalInt former = formerVersionOf(submitted);
                if (former.isPresent()) {
                    return acceptedInAnyVersion(submission.apply(former.getAsInt()), submission);
                }
            } catch (ClusterUnavailableException unknown) {
                throw unknown;
            } catch (AkkordException otherWork) {
                refused.addSuppressed(otherWork);
            }
            throw refused;
        }
    }

    /** Returns the older version in which a refused graph may have been stored. A pruned name has none, so all are tried. */
    private OptionalInt formerVersionOf(Submitted<?> refused) {
        if (refused.version() == FormatVersion.OLDEST) {
            return OptionalInt.empty();
        }
        ClientReply reply = askProgram(refused.graph().id().value());
        if (reply instanceof ClientReply.Program stored) {
            return stored.code().stream()
                    .mapToInt(ProgramCode::graphVersion)
                    .filter(version -> version < refused.version())
                    .findFirst();
        }

        // This fails for a free name, under which the former tasks must not start.
        gateway.runtime().await(refused.graph().status());
        return OptionalInt.of(refused.version() - 1);
    }

    private <T> GraphHandle<T> accepted(Submitted<T> submitted) {
        gateway.handedOut(submitted.graph().id());
        submitted.await(sent -> gateway.finish(sent.accepted()));
        return submitted.graph();
    }

    private <T> Submitted<T> startOne(Task<T> task, GraphOptions options) {
        return start(Graph.of(task), options, GraphStarter::only, Purpose.CALL, FormatVersion.CURRENT);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the task says what it returns
    static <T> T only(Map<String, Object> outputs) {
        return (T) outputs.values().iterator().next();
    }

    private <T> Submitted<T> start(
            Graph graph,
            GraphOptions options,
            Function<Map<String, Object>, T> shape,
            Purpose purpose,
            int highestVersion) {
        GraphId id = asked(names.of(options, prefixOf(graph)));
        SubmissionTerms terms = sharing.termsOf(
                id, options, graph.outputs().values().stream().allMatch(task -> task.kind() == Task.Kind.AWAIT));
        if (options.id().isPresent()) {
            wake(id);
        } else if (gateway.gateways().isAlone()) {
            gateway.tell(id.value(), new GraphCommand.NewGraph(purpose == Purpose.CALL));
        }
        ValueEncoder encoder = encoderOf(id, highestVersion);
        GraphSegment segment = new GraphCompiler(encoder, options).extend(graph.outputs());

        long life = incarnationOf(id);
        AtomicBoolean isWanted = new AtomicBoolean(true);
        Map<String, CompletionStage<ClientReply>> early = new HashMap<>();
        CompletionStage<?> accepted = GraphSpans.submit(id, segment, traced -> {
            Submitter.Encoded encoded = Submitter.Encoded.of(labelled(traced));
            Supplier<CompletionStage<GraphStatus>> sending =
                    () -> submitter.send(id.value(), 0, encoded, terms.closing(encoded, false, life), isWanted::get);
            CompletionStage<GraphStatus> sent =
                    options.id().isPresent() ? keptCode.around(id, segment.program(), sending) : sending.get();
            early.putAll(askEarly(id, encoded, graph.outputs().keySet()));
            return sent;
        });
        GraphHandle<T> handle = new ClusterGraphHandle<>(
                gateway,
                fetcher,
                id,
                shape,
                Optional.of(List.copyOf(graph.outputs().keySet())),
                early,
                this::program);
        return new Submitted<>(handle, accepted, Math.min(highestVersion, encoder.graphVersion()), isWanted);
    }

    void submitInTransaction(ApplicationTransaction transaction, Task<?> task, GraphOptions options) {
        GraphId id = names.of(options, PREFIX);
        SubmissionTerms terms = sharing.termsOf(id, options, false);
        GraphSegment segment = new GraphCompiler(encoders.apply(FormatVersion.CURRENT), options)
                .extend(Graph.of(task).outputs());
        GraphSpans.submit(id, segment, traced -> {
            OutboxRequest start = new OutboxRequest.Start(
                    terms.options().withoutId(), terms.inheritedPool(), incarnationOf(id), SegmentCodec.encode(traced));
            new OutboxClient(gateway).add(transaction, id, start);
            return CompletableFuture.completedStage(id);
        });
    }

    private static GraphSegment labelled(GraphSegment segment) {
        return QueryLabel.current()
                .map(label -> segment.withProgram(segment.program().forQuery(label)))
                .orElse(segment);
    }

    /** The id of a request to a stream says what is asked, to the guard and in the audit trail. */
    private static String prefixOf(Graph graph) {
        return graph.outputs().values().stream()
                .findFirst()
                .flatMap(Task::key)
                .filter(key -> StreamOwnership.roundOfRequest(key).isPresent())
                .map(key -> key + ".")
                .orElse(PREFIX);
    }

    static boolean isRequestToStream(Graph graph) {
        return !prefixOf(graph).equals(PREFIX);
    }

    private ValueEncoder encoderOf(GraphId id, int highestVersion) {
        return StreamOwnership.roundOfRequest(id.value())
                .map(this::programOf)
                .<ValueEncoder>map(program -> new OperationEncoder(codec.forGraph(program.graphVersion()), program))
                .orElseGet(() -> encoders.apply(highestVersion));
    }

    ProgramCode programOf(String graph) {
        ClientReply reply = askProgram(graph);
        if (!(reply instanceof ClientReply.Program program)) {
            throw ResultFetcher.exception(reply);
        }
        return program.code().orElseThrow(() -> ResultFetcher.unknown(new GraphId(graph)));
    }

    private ClientReply askProgram(String graph) {
        return gateway.runtime().await(gateway.ask(graph, GraphCommand.GetProgram::new));
    }

    /** The graph runs also while the application starts or stops, as the caller may wait for it. */
    private GraphId asked(GraphId id) {
        codec.instances().gate().askedFor(id.value());
        return id;
    }

    /** The graph's supervisor begins, and reads its journal, while the graph is compiled here. */
    private void wake(GraphId id) {
        gateway.tell(id.value(), new GraphCommand.GetStatus(gateway.gateways().nobody()));
    }

    private Map<String, CompletionStage<ClientReply>> askEarly(
            GraphId id, Submitter.Encoded encoded, Set<String> outputs) {
        // An entity is submitted with each call, and its output never comes.
        if (encoded.parts().size() > 1 || outputs.size() > MOST_EARLY || StandingGraphs.isEntity(id.value())) {
            return Map.of();
        }
        Map<String, CompletionStage<ClientReply>> early = new HashMap<>();
        outputs.forEach(name -> early.put(name, fetcher.askEarly(id, name)));
        return early;
    }

    <T> GraphHandle<T> attach(GraphId id, Function<Map<String, Object>, T> shape) {
        return new ClusterGraphHandle<>(gateway, fetcher, asked(id), shape, Optional.empty(), Map.of(), this::program);
    }

    /** @param check may refuse each task that is submitted */
    OpenGraph open(GraphOptions options, Consumer<Task<?>> check) {
        GraphId id = asked(names.of(options, "open-"));
        gateway.handedOut(id);
        GraphCompiler compiler = new GraphCompiler(
                encoders.apply(options.id().isPresent() ? storedVersion(id) : FormatVersion.CURRENT), options);
        return new ClusterOpenGraph(
                gateway,
                fetcher,
                submitter,
                calls,
                compiler,
                id,
                incarnationOf(id),
                sharing.termsOf(id, options, false),
                check);
    }

    /** A graph that is opened again must be given the tasks that it was given before. */
    private int storedVersion(GraphId id) {

        // If the question is refused, so is the submission, with a better reason.
        return askProgram(id.value()) instanceof ClientReply.Program stored
                ? stored.code().map(ProgramCode::graphVersion).orElse(FormatVersion.CURRENT)
                : FormatVersion.CURRENT;
    }

    private long incarnationOf(GraphId id) {
        return gateway.isFirstUseOf(id) ? 0 : names.life(id);
    }

    private ProgramCode program() {
        return encoders.apply(FormatVersion.CURRENT).program();
    }

    CompletionStage<Void> endCalls() {
        return calls.end();
    }
}
