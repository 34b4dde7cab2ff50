package io.akkord.core.supervisor.host;

import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.await.Given;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.Continuation;
import io.akkord.core.supervisor.EntityRuns;
import io.akkord.core.supervisor.NextRun;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Leads a graph from one run to the next. It gathers what the next run needs, has that run recorded, and deletes the files of the
 * earlier runs before the new one dispatches a task, because the tasks of all runs have the same numbers.
 */
final class FurtherRuns {

    private static final Duration AGAIN = Duration.ofSeconds(3);

    /** @param end the last task of the entity's call with which its run ends */
    private record Gathering(int end, CarriedResults results) {}

    private final GraphContext graph;
    private final GraphView state;
    private final HeldReplies replies;
    private final CatalogueEntry entry;
    private final EntityRuns entity;
    private final boolean isRecovered;

    /** The first one starts the next run, which answers them all. */
    private final List<GraphCommand.SignalWithStart> requests = new ArrayList<>();

    private @Nullable Gathering gathering;
    private boolean hasEarlierFiles;
    private boolean isClearing;

    /** @param isRecovered whether another supervisor has begun the present run */
    FurtherRuns(GraphContext graph, HeldReplies replies, CatalogueEntry entry, boolean isRecovered) {
        this.isRecovered = isRecovered;
        this.graph = graph;
        this.state = graph.state();
        this.replies = replies;
        this.entry = entry;
        this.entity = new EntityRuns(state);
        this.hasEarlierFiles =
                state.inheritance().hasEarlierRuns() && state.counts().dispatchedEnd() == 0;
        graph.scheduler()
                .holdDispatchWhile(() -> hasEarlierFiles || endOfEntityRun().isPresent());
    }

    private OptionalInt endOfEntityRun() {
        return StandingGraphs.isEntity(graph.id().value()) ? entity.due() : OptionalInt.empty();
    }

    void take(GraphCommand.SignalWithStart request) {
        if (state.isSubmitted() || state.isEnded()) {
            Optional<String> refusal = state.waits().hasReceived(request.id())
                    ? Optional.empty()
                    : state.waits()
                            .refusalOfRepetition(request.types(), graph.wallMillis())
                            .or(() -> RequestedRun.refusal(state, request));
            refusal.ifPresentOrElse(why -> refuse(request, why), () -> accept(request));

        } else {
            replies.sendAfterCommit(request.replyTo(), new ClientReply.Status(graph.status()));
        }
    }

    private void accept(GraphCommand.SignalWithStart request) {
        if (state.isEnded() && !state.waits().hasReceived(request.id())) {
            requests.add(request);
            graph.requestDecision();
            return;
        }
        graph.scheduler()
                .waits()
                .signal(
                        new GraphEvent.SignalReceived(
                                request.id(), request.name(), Given.of(request.value()), graph.wallMillis()),
                        request.types(),
                        RequestedRun.ifUnread(state, request))
                .ifPresentOrElse(
                        why -> refuse(request, why), () -> replies.afterCommit(() -> entry.accept(request.replyTo())));
    }

    private void refuse(GraphCommand.SignalWithStart request, String why) {
        replies.acknowledgeUnless(Optional.of(why), request.replyTo());
    }

    List<GraphCommand.SignalWithStart> requests() {
        return requests;
    }

    /** Whether the present run should end, for which all its events must be committed. */
    boolean isDue() {
        boolean mayGoOn = state.pause().isEmpty() && state.passivation().isEmpty();
        return !requests.isEmpty()
                || (mayGoOn && (Continuation.isDue(state) || endOfEntityRun().isPresent()));
    }

    /** Returns the next run if it can begin now. All events must be committed. */
    Optional<NextRun> next() {
        if (!isDue()) {
            return Optional.empty();
        }
        if (!requests.isEmpty()) {
            return Optional.of(RequestedRun.next(state, requests.getFirst(), graph.wallMillis()));
        }
        return Continuation.isDue(state)
                ? Optional.of(Continuation.next(state))
                : nextOfEntity(endOfEntityRun().orElseThrow());
    }

    private Optional<NextRun> nextOfEntity(int end) {
        if (gathering == null || gathering.end() != end) {
            gathering = new Gathering(end, new CarriedResults(graph, entity.wanted()));
        }
        CarriedResults results = gathering.results();
        if (!results.isOver()) {
            return Optional.empty();
        }
        Optional<NextRun> next = results.problem().isEmpty() ? entity.next(results.values()) : Optional.empty();
        if (next.isEmpty()) {
            graph.warn("entity " + graph.id() + " keeps its earlier states until its next call: "
                    + results.problem().orElse("its latest state cannot be read"));
            entity.pass(end);
            graph.requestDecision();
        }
        return next;
    }

    /** Called after each commit. A supervisor deletes nothing before it has committed its epoch. */
    void committed() {
        if (hasEarlierFiles && !isClearing) {
            isClearing = true;
            clear();
        }
        if (isDue()) {
            graph.requestDecision();
        }
    }

    private void clear() {
        Set<Integer> kept = Set.copyOf(state.waits().stored().keySet());
        int firstOwn = state.inheritance().firstStored();
        graph.host()
                .files()
                .clear(
                        new GraphFiles.Clearing(
                                state.inheritance().retiredLife(),
                                number -> number < firstOwn && !kept.contains(number),
                                (31 * state.life() + state.submittedMillis()) | 1,
                                isRecovered),
                        graph.onExternalReply(this::onCleared));
    }

    private void onCleared(StoreAnswer<Long> answer) {
        if (answer instanceof StoreAnswer.Done) {
            hasEarlierFiles = false;

        } else if (graph.isCurrent()) {
            graph.warn("graph " + graph.id() + " waits until the results of its previous run are deleted: "
                    + answer.reason());
            graph.host().timers().after(AGAIN, () -> {
                if (graph.isCurrent()) {
                    clear();
                }
            });
        }
    }
}
