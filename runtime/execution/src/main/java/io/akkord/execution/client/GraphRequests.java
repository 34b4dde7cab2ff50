package io.akkord.execution.client;

import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.ApplicationTransaction;
import io.akkord.api.internal.GeneratedKeys;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.await.OutsideValues;
import io.akkord.core.await.SignalTries;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.core.name.UserNames;
import io.akkord.core.outbox.OutboxRequest;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.value.type.Supertypes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** What a session asks of graphs that it need not have submitted. Each returns when the journal holds it. Thread-safe. */
public record GraphRequests(Session session, GatewayClient gateway, Submitter submitter, SharingDefaults sharing) {

    /** Whoever scatters an equal value sends the same signal. */
    private static final long SCATTERING = 0;

    /** A signal and the run that it starts travel in one message. */
    private static final int MOST_STARTING_BYTES = 120 << 10;

    void signal(GraphId graph, Optional<String> key, String name, Object value, ValueEncoder encoder) {
        long id = key.map(given -> OutsideValues.signalId(name, given)).orElseGet(gateway.runtime()::unique);
        submitter.beginning(graph.value()).ifPresent(gateway.runtime()::await);
        byte[] bytes = OutsideValues.signal(name, value, encoder);
        send(
                graph,
                id,
                name,
                triesOf(value, key.map(GeneratedKeys::isForgettable).orElse(true)),
                bytes);
    }

    void signalInTransaction(
            ApplicationTransaction transaction,
            GraphId graph,
            String key,
            String name,
            Object value,
            ValueEncoder encoder) {
        new OutboxClient(gateway)
                .add(
                        transaction,
                        graph,
                        new OutboxRequest.Signal(
                                OutsideValues.signalId(name, key),
                                name,
                                Supertypes.of(value),
                                OutsideValues.signal(name, value, encoder)));
    }

    private SignalTries triesOf(Object value, boolean isForgettable) {
        return new SignalTries(Supertypes.of(value), isForgettable, gateway.runtime()::nanos);
    }

    void signalWithStart(GraphId graph, Task<?> workflow, String key, String name, Object value, ValueEncoder encoder) {
        long id = OutsideValues.signalId(name, key);

        if (!UserNames.mayBe(graph) || StandingGraphs.isEntity(graph.value())) {
            throw new IllegalArgumentException(
                    "the name " + graph + " is not that of a workflow with a journal; choose another name");
        }
        byte[] bytes = OutsideValues.signal(name, value, encoder);
        byte[] tasks = SegmentCodec.encode(new GraphCompiler(encoder, GraphOptions.DEFAULT)
                .extend(Graph.of(workflow).outputs()));
        if (bytes.length + tasks.length > MOST_STARTING_BYTES) {
            throw new GraphRejectedException("the signal and the workflow that it starts take "
                    + (bytes.length + tasks.length) + " bytes, and the limit is " + MOST_STARTING_BYTES
                    + "; keep large values elsewhere, and send a reference to them");
        }
        SignalTries tries = triesOf(value, GeneratedKeys.isForgettable(key));
        Function<Boolean, ClientReply> request = hasStarted -> gateway.finish(gateway.ask(
                graph.value(),
                client -> new GraphCommand.SignalWithStart(id, name, tries.next(), bytes, tasks, hasStarted, client)));
        ClientReply reply = request.apply(false);

        boolean isAbsent = switch (reply) {
            case ClientReply.Deleted _ -> {
                deleteEnded(gateway, graph);
                yield true;
            }
            case ClientReply.Status _ -> true;
            case ClientReply.PartTaken _,
                    ClientReply.Accepted _,
                    ClientReply.Refused _,
                    ClientReply.Damaged _,
                    ClientReply.OfResult _,
                    ClientReply.Report _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> false;
        };
        if (isAbsent) {
            startFirstRun(graph, workflow);
            reply = request.apply(true);
        }
        if (!(reply instanceof ClientReply.Accepted)) {
            throw reply instanceof ClientReply.Status ? ResultFetcher.unknown(graph) : ResultFetcher.exception(reply);
        }
    }

    /** Another client may have started the workflow with other arguments meanwhile. */
    private void startFirstRun(GraphId graph, Task<?> workflow) {
        try {
            session.submit(workflow, GraphOptions.DEFAULT.withId(graph.value()));
        } catch (GraphRejectedException refused) {
            if (!(gateway.finish(gateway.ask(graph.value(), GraphCommand.GetStatus::new))
                            instanceof ClientReply.Status known
                    && known.status().tasks() > 0)) {
                throw refused;
            }
        }
    }

    <T> Task<T> scatter(T value, ValueEncoder encoder) {
        byte[] encoded = OutsideValues.scattered(value, encoder);
        GraphId id = OutsideValues.scatteredAs(encoded);
        if (StandingGraphs.openScattered(session, id)) {
            send(id, SCATTERING, StandingGraphs.VALUE, triesOf(value, false), encoded);
        }
        return Task.of(id, StandingGraphs.VALUE);
    }

    private void send(GraphId graph, long id, String name, SignalTries tries, byte[] bytes) {
        Submitter.Encoded encoded = Submitter.Encoded.of(bytes);
        GraphStatus status = gateway.finish(submitter.send(
                graph.value(),
                (index, part, client) -> new GraphCommand.SignalPart(id, index, part, client),
                encoded,
                (last, client) -> new GraphCommand.SendSignal(
                        id, name, tries.next(), encoded.parts().size(), encoded.digest(), last, client)));
        if (status.epoch() == 0) {
            throw ResultFetcher.unknown(graph);
        }
    }

    GraphHandle<Void> schedule(String name, Schedule times, byte[] run) {

        GraphHandle<Void> schedule = StandingGraphs.openSchedule(session, name);
        if (sharing.differFrom(schedule.id())) {
            gateway.finish(schedule.reassign(sharing.chosen(), "its program"));
        }
        String zone = times.zone().getId();
        Schedule.Overlap overlap = times.overlap().orElse(Schedule.Overlap.ALLOW);
        long catchUp = times.catchUp().map(Duration::toMillis).orElse(0L);
        expect(
                gateway,
                ClientReply.Accepted.class,
                gateway.ask(
                        schedule.id().value(),
                        client -> new GraphCommand.SetSchedule(times.cron(), zone, overlap, catchUp, run, client)));
        new StaleRuns(session, gateway, submitter, sharing).replace(schedule.id(), run);
        return schedule;
    }

    void delete(GraphId graph) {
        expect(
                gateway,
                ClientReply.Accepted.class,
                gateway.ask(graph.value(), client -> new GraphCommand.CancelGraph("it was deleted", client)));
        deleteEnded(gateway, graph);
    }

    public static void deleteEnded(GatewayClient gateway, GraphId graph) {
        expect(
                gateway,
                ClientReply.Deleted.class,
                gateway.askGateway(
                        client -> new GatewayCommand.DeleteGraph(graph.value(), client), Duration.ofSeconds(3)));
    }

    private static void expect(
            GatewayClient gateway, Class<? extends ClientReply> kind, CompletionStage<ClientReply> answer) {
        ClientReply reply = gateway.finish(answer);
        if (!kind.isInstance(reply)) {
            throw ResultFetcher.exception(reply);
        }
    }
}
