package io.akkord.core.supervisor.host;

import io.akkord.core.await.Given;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Takes the signals of one graph. A large value is stored first, so that the journal only names it. */
final class SignalIntake {

    /** A value of more bytes is stored: the graph's state holds all others for good. */
    private static final int MOST_INLINE = 4096;

    private final GraphScheduler scheduler;
    private final GraphContext graph;
    private final HeldReplies replies;
    private final SignalParts parts = new SignalParts();

    /** Who has sent the signals that are being stored, or sent them again. */
    private final Map<Long, List<Recipient<ClientReply>>> storing = new HashMap<>();

    SignalIntake(GraphContext graph, HeldReplies replies) {
        this.graph = graph;
        this.scheduler = graph.scheduler();
        this.replies = replies;
    }

    void take(GraphCommand.SignalPart part) {
        boolean isWanted = !isSettled(part.id()) && !storing.containsKey(part.id());
        part.replyTo()
                .tell(new ClientReply.PartTaken(
                        isWanted
                                ? parts.add(part.id(), part.index(), part.bytes(), graph.nanos())
                                : Integer.MAX_VALUE));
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
            replies.acknowledgeUnless(decide(signal, Given.NOTHING), signal.replyTo());
        } else {
            int next = parts.add(signal.id(), signal.parts() - 1, signal.lastPart(), graph.nanos());
            if (next < signal.parts()) {
                signal.replyTo().tell(new ClientReply.PartTaken(next));
            } else {
                takeWhole(signal, parts.remove(signal.id()));
            }
        }
    }

    private void takeWhole(GraphCommand.SendSignal signal, List<byte[]> whole) {
        if (whole.size() == 1 && signal.lastPart().length <= MOST_INLINE) {
            replies.acknowledgeUnless(decide(signal, Given.of(signal.lastPart())), signal.replyTo());
            return;
        }
        storing.put(signal.id(), new ArrayList<>(List.of(signal.replyTo())));
        int number = scheduler.waits().numberToStore();
        graph.host()
                .files()
                .put(
                        number,
                        () -> join(signal, whole),
                        graph.onExternalReply(answer -> onStored(signal, number, answer)));
    }

    private void onStored(GraphCommand.SendSignal signal, int number, StoreAnswer<Given> answer) {
        List<Recipient<ClientReply>> senders = Objects.requireNonNull(storing.remove(signal.id()));
        if (!graph.isCurrent()) {
            // The next run stores the value under a number of its own.
            graph.host().files().release(number);
            graph.host().self().tell(signal);
            return;
        }
        if (answer instanceof StoreAnswer.Unknown) {
            // A workflow would record a refusal. Without an answer, the sender repeats the signal.
            graph.warn("a signal to graph " + graph.id() + " waits: " + answer.reason());
            return;
        }
        Optional<String> refusal = answer instanceof StoreAnswer.Done<Given> stored
                ? decide(signal, stored.value())
                : Optional.of("the value cannot be stored: " + answer.reason());
        refusal.ifPresent(why -> graph.host().files().release(number));
        senders.forEach(client -> replies.acknowledgeUnless(refusal, client));
    }

    private static byte[] join(GraphCommand.SendSignal signal, List<byte[]> whole) {
        byte[] value = SegmentCodec.join(whole);
        if (SegmentCodec.digest(value) != signal.digest()) {
            throw new IllegalStateException("its parts do not have the digest that was announced; send it again");
        }
        return value;
    }

    /** If there is no such graph, the client sees that in the status. */
    private Optional<String> decide(GraphCommand.SendSignal signal, Given value) {
        return scheduler.isBegun()
                ? scheduler
                        .waits()
                        .signal(
                                new GraphEvent.SignalReceived(signal.id(), signal.name(), value, graph.wallMillis()),
                                signal.types())
                : Optional.empty();
    }

    void eachSecond() {
        parts.dropAbandoned(graph.nanos());
    }

    boolean isStoring() {
        return !storing.isEmpty();
    }
}
