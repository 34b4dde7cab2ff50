package io.akkord.actors.errand;

import io.akkord.api.Results;
import io.akkord.core.await.Given;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.execution.checkpoint.GivenValues;
import io.akkord.execution.checkpoint.StoreAwayException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the signals of one graph. A large value is stored first, so that the journal only names it. */
final class SignalIntake {

    private static final Logger LOG = LoggerFactory.getLogger(SignalIntake.class);

    /** A value of more bytes is stored: the graph's state holds all others for good. */
    private static final int MOST_INLINE = 4096;

    private final GraphScheduler scheduler;
    private final SupervisorPort supervisor;
    private final GivenValues values;
    private final Executor disk;
    private final SignalParts parts = new SignalParts();

    /** Who has sent the signals that are being stored, or sent them again. */
    private final Map<Long, List<Recipient<ClientReply>>> storing = new HashMap<>();

    SignalIntake(GraphScheduler scheduler, SupervisorPort supervisor, GivenValues values, Executor disk) {
        this.scheduler = scheduler;
        this.supervisor = supervisor;
        this.values = values;
        this.disk = disk;
    }

    void take(GraphCommand.SignalPart part) {
        boolean isWanted = !isSettled(part.id()) && !storing.containsKey(part.id());
        part.replyTo()
                .tell(new ClientReply.PartTaken(
                        isWanted ? parts.add(part.id(), part.index(), part.bytes()) : Integer.MAX_VALUE));
    }

    /** Whether the answer does not depend on the value. */
    private boolean isSettled(long id) {
        return !scheduler.isSubmitted()
                || scheduler.isEnded()
                || scheduler.waits().hasReceived(id);
    }

    void take(GraphCommand.SendSignal signal) {
        List<Recipient<ClientReply>> senders = storing.get(signal.id());
        if (senders != null) {
            senders.add(signal.replyTo());
        } else if (isSettled(signal.id())) {
            supervisor.answer(decide(signal, Given.NOTHING), signal.replyTo());
        } else {
            int next = parts.add(signal.id(), signal.parts() - 1, signal.lastPart());
            if (next < signal.parts()) {
                signal.replyTo().tell(new ClientReply.PartTaken(next));
            } else {
                takeWhole(signal, parts.remove(signal.id()));
            }
        }
    }

    private void takeWhole(GraphCommand.SendSignal signal, List<byte[]> whole) {
        if (whole.size() == 1 && signal.lastPart().length <= MOST_INLINE) {
            supervisor.answer(decide(signal, Given.of(signal.lastPart())), signal.replyTo());
            return;
        }
        storing.put(signal.id(), new ArrayList<>(List.of(signal.replyTo())));
        int number = scheduler.waits().numberToStore();
        CompletionStage<Given> stored = CompletableFuture.supplyAsync(() -> store(number, signal, whole), disk);
        stored.whenComplete((given, error) -> supervisor.later(() -> {
            if (error != null && Results.causeOf(error) instanceof StoreAwayException away) {
                // A workflow would record a refusal. Without an answer, the sender repeats the signal.
                LOG.warn("a signal to graph {} waits: {}", values.graph(), away.getMessage());
                storing.remove(signal.id());
                return;
            }
            Optional<String> refusal = error == null
                    ? decide(signal, given)
                    : Optional.of("the value cannot be stored: " + Results.causeOf(error));
            refusal.ifPresent(why -> disk.execute(() -> values.release(number)));
            Objects.requireNonNull(storing.remove(signal.id())).forEach(client -> supervisor.answer(refusal, client));
        }));
    }

    private Given store(int number, GraphCommand.SendSignal signal, List<byte[]> whole) {
        byte[] value = SegmentCodec.join(whole);
        if (SegmentCodec.digest(value) != signal.digest()) {
            throw new IllegalStateException("its parts do not have the digest that was announced; send it again");
        }
        return values.put(number, value);
    }

    /** That there is no graph at all the client reads from the status. */
    private Optional<String> decide(GraphCommand.SendSignal signal, Given value) {
        return scheduler.isBegun()
                ? scheduler
                        .waits()
                        .signal(
                                new GraphEvent.SignalReceived(
                                        signal.id(), signal.name(), value, System.currentTimeMillis()),
                                signal.types())
                : Optional.empty();
    }

    void eachSecond() {
        parts.dropAbandoned();
    }

    boolean isStoring() {
        return !storing.isEmpty();
    }
}
