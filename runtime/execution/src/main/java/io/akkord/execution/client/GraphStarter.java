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
import io.akkord.api.internal.OldData;
import io.akkord.api.internal.QueryLabel;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.access.StreamOwnership;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OldGraphs;
import io.akkord.core.graph.OperationSpec;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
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
    private final Function<Conventions, ValueEncoder> encoders;
    private final ResultFetcher fetcher;
    private final Submitter submitter;
    private final SharingDefaults sharing;
    private final GraphNames names;
    private final PendingCalls calls;
    private final KeptCode keptCode;

    GraphStarter(
            GatewayClient gateway,
            ValueCodec codec,
            Function<Conventions, ValueEncoder> encoders,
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
    private record Submitted<T>(GraphHandle<T> graph, CompletionStage<?> accepted, AtomicBoolean isWanted) {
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
        Function<Conventions, Submitted<T>> submission =
                values -> start(graph, options, shape, Purpose.SUBMISSION, values);
        Submitted<T> submitted = submission.apply(Conventions.DEFAULT);
        try {
            return accepted(submitted);
        } catch (GraphRejectedException refused) {
            if (options.id().isEmpty()) {
                throw refused;
            }
            return attachToStored(submitted.graph(), submission, refused);
        }
    }

    /** A name may belong to the same graph with values that an earlier release has written, which then continues. */
    private <T> GraphHandle<T> attachToStored(
            GraphHandle<T> graph, Function<Conventions, Submitted<T>> submission, GraphRejectedException refused) {
        ClientReply reply = askProgram(graph.id().value());
        Optional<Conventions> stored = conventionsIn(reply).filter(found -> !found.equals(Conventions.DEFAULT));
        // A pruned name does not tell its release, so all are tried.
        List<Conventions> candidates = reply instanceof ClientReply.Program
                ? stored.stream().toList()
                : OldData.find(OldGraphs.class).map(OldGraphs::conventions).orElse(List.of());
        AkkordException difference = refused;
        for (Conventions values : candidates) {
            try {
                // This fails for a free name, under which such values must not start a graph.
                gateway.runtime().await(graph.status());
                return accepted(submission.apply(values));
            } catch (ClusterUnavailableException unknown) {
                throw unknown;
            } catch (AkkordException otherWork) {
                difference = otherWork;
            }
        }
        // Only the submission with the stored values shows what really differs.
        String message = String.valueOf(difference.getMessage());
        throw stored.flatMap(Conventions::storedBy)
                .map(release -> new GraphRejectedException(message + ". Release " + release
                        + " has stored that graph, and may have built other tasks for the same job. If it is this job,"
                        + " let it finish with Session.attach, or delete it to run the job anew"))
                .orElse(refused);
    }

    private static Optional<Conventions> conventionsIn(ClientReply reply) {
        return reply instanceof ClientReply.Program stored
                ? stored.code().map(ProgramCode::conventions)
                : Optional.empty();
    }

    private <T> GraphHandle<T> accepted(Submitted<T> submitted) {
        gateway.handedOut(submitted.graph().id());
        submitted.await(sent -> gateway.finish(sent.accepted()));
        return submitted.graph();
    }

    private <T> Submitted<T> startOne(Task<T> task, GraphOptions options) {
        return start(Graph.of(task), options, GraphStarter::only, Purpose.CALL, Conventions.DEFAULT);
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
            Conventions values) {
        GraphId id = asked(names.of(options, prefixOf(graph)));
        SubmissionTerms terms = sharing.termsOf(
                id, options, graph.outputs().values().stream().allMatch(task -> task.kind() == Task.Kind.AWAIT));
        if (options.id().isPresent()) {
            wake(id);
        } else if (gateway.gateways().isAlone()) {
            gateway.tell(id.value(), new GraphCommand.NewGraph(purpose == Purpose.CALL));
        }
        ValueEncoder encoder = encoderOf(id, values);
        GraphSegment compiled = new GraphCompiler(encoder, options).extend(graph.outputs());
        GraphSegment segment =
                isBoundToCode(options, compiled) ? withValueCode(compiled, encoder.valueCode()) : compiled;
        long life = incarnationOf(id);
        AtomicBoolean isWanted = new AtomicBoolean(true);
        Map<String, CompletionStage<ClientReply>> early = new HashMap<>();
        CompletionStage<?> accepted = GraphSpans.submit(id, segment, traced -> {
            Submitter.Encoded encoded = Submitter.Encoded.of(labelled(traced));
            Supplier<CompletionStage<GraphStatus>> sending =
                    () -> submitter.send(id.value(), 0, encoded, terms.closing(encoded, false, life), isWanted::get);
            CompletionStage<GraphStatus> sent =
                    options.id().isPresent() ? keptCode.around(id, segment, sending) : sending.get();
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
        return new Submitted<>(handle, accepted, isWanted);
    }

    void submitInTransaction(ApplicationTransaction transaction, Task<?> task, GraphOptions options) {
        GraphId id = names.of(options, PREFIX);
        SubmissionTerms terms = sharing.termsOf(id, options, false);
        GraphSegment segment = new GraphCompiler(encoders.apply(Conventions.DEFAULT), options)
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

    /** Streams and declared operations have their own rules for deploys. */
    private static boolean isBoundToCode(GraphOptions options, GraphSegment segment) {
        return options.id()
                        .filter(id -> StandingGraphs.streamOf(id.value()).isEmpty())
                        .isPresent()
                && segment.operationTable().stream().noneMatch(OperationSpec::isDeclared);
    }

    private static GraphSegment withValueCode(GraphSegment segment, long fingerprint) {
        return fingerprint == 0
                ? segment
                : segment.withProgram(segment.program().withValueCode(fingerprint));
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

    private ValueEncoder encoderOf(GraphId id, Conventions values) {
        return StreamOwnership.roundOfRequest(id.value())
                .map(this::programOf)
                .map(round -> round.following(round.conventions().inherited()))
                .<ValueEncoder>map(program -> new OperationEncoder(codec.forGraph(program.conventions()), program))
                .orElseGet(() -> encoders.apply(values));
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
        GraphCompiler compiler = GraphCompiler.ofOpenGraph(
                encoders.apply(options.id().isPresent() ? storedConventions(id) : Conventions.DEFAULT), options);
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
    private Conventions storedConventions(GraphId id) {

        // If the question is refused, so is the submission, with a better reason.
        return conventionsIn(askProgram(id.value())).orElse(Conventions.DEFAULT);
    }

    private long incarnationOf(GraphId id) {
        return gateway.isFirstUseOf(id) ? 0 : names.life(id);
    }

    private ProgramCode program() {
        return encoders.apply(Conventions.DEFAULT).program();
    }

    CompletionStage<Void> endCalls() {
        return calls.end();
    }
}
