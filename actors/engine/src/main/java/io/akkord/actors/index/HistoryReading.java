package io.akkord.actors.index;

import io.akkord.actors.node.NodeSettings;
import io.akkord.api.GraphId;
import io.akkord.core.supervisor.TaskResult;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.InlineBatch;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.chain.RecordDecoder;
import io.akkord.persistence.replay.HistoryVerifier;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.HistoryPage;
import io.akkord.persistence.store.JournalEntry;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Reads and verifies the history of one graph without a supervisor. Nothing is recorded, and nobody is told of it.
 * Whatever is unusual about a history, such as damage, gives no result, because the supervisor has to deal with it.
 */
final class HistoryReading {

    private static final int EVENTS_A_PAGE = 64;

    /**
     * A history that exceeds these bounds gives no result.
     *
     * @param bytes of one event
     */
    record Bounds(long events, int bytes) {

        static final Bounds NONE = ofEvents(Long.MAX_VALUE);

        /** Half a megabyte at most, so that a whole batch of histories may be read at the same time. */
        static final Bounds SMALL = new Bounds(EVENTS_A_PAGE, 8 * 1024);

        static Bounds ofEvents(long events) {
            return new Bounds(events, Integer.MAX_VALUE);
        }
    }

    private final GraphIndex index;
    private final GraphId id;
    private final Executor thread;
    private final HistoryVerifier<GraphEvent> verifier;
    private final GraphState state = new GraphState();
    private final Optional<ChainPosition> mark;
    private final boolean needsMark;
    private List<JournalEntry> lastPage = List.of();

    private HistoryReading(GraphIndex index, NodeSettings.Storage storage, GraphId id, Executor thread) {
        String history = GraphHistories.idOf(id);
        this.index = index;
        this.id = id;
        this.thread = thread;
        this.needsMark = !storage.backend().isShared();
        this.mark = needsMark
                ? HighWaterMark.read(HighWaterMark.directoryBeside(storage.journal()), history)
                : Optional.empty();
        this.verifier = new HistoryVerifier<>(history, GraphEventSchema.INSTANCE, mark.orElse(null));
    }

    /**
     * Reads the history of a graph that was submitted and not given up.
     *
     * @param thread applies the events
     */
    static CompletionStage<Optional<HistoryReading>> of(
            GraphIndex index, NodeSettings.Storage storage, GraphId id, Bounds bounds, Executor thread) {
        return CompletableFuture.supplyAsync(() -> new HistoryReading(index, storage, id, thread), thread)
                .thenCompose(reading -> reading.needsMark && reading.mark.isEmpty()
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : reading.from(1, bounds));
    }

    private CompletionStage<Optional<HistoryReading>> from(long number, Bounds bounds) {
        return index.events(id, number, EVENTS_A_PAGE, bounds.bytes())
                .thenComposeAsync(page -> take(page, bounds), thread);
    }

    private CompletionStage<Optional<HistoryReading>> take(HistoryPage page, Bounds bounds) {
        if (page.events().isEmpty() || page.lastEvent() > bounds.events()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        lastPage = page.events();
        lastPage.forEach(entry -> verifier.next(entry).ifPresent(stored -> state.apply(stored.event())));
        if (verifier.damage().isEmpty() && head().number() < page.lastEvent()) {
            return from(head().number() + 1, bounds);
        }
        boolean isWhole = verifier.end(page.lastEvent()).isEmpty();
        return CompletableFuture.completedFuture(
                Optional.of(this).filter(any -> isWhole && state().isSubmitted() && !state.isPrunable()));
    }

    GraphView state() {
        return state.view();
    }

    ChainPosition head() {
        return verifier.head();
    }

    /** The inline results at these places, by their tasks. */
    CompletionStage<Map<Integer, byte[]>> values(Collection<TaskResult.InJournal> places) {
        Set<Integer> tasks = places.stream().map(TaskResult.InJournal::task).collect(Collectors.toSet());
        Map<Integer, byte[]> values = new HashMap<>();
        CompletionStage<?> all = CompletableFuture.allOf();
        for (long number : places.stream()
                .mapToLong(TaskResult.InJournal::eventNumber)
                .distinct()
                .toArray()) {
            all = all.thenCompose(before -> event(number))
                    .thenAcceptAsync(
                            entry -> InlineBatch.of(RecordDecoder.decode(entry.record(), GraphEventSchema.INSTANCE))
                                    .collect(tasks, values),
                            thread);
        }
        return all.thenApply(done -> values);
    }

    private CompletionStage<JournalEntry> event(long number) {
        return lastPage.stream()
                .filter(entry -> entry.sequenceNumber() == number)
                .findFirst()
                .map(CompletableFuture::completedStage)
                .orElseGet(() -> index.events(id, number, 1)
                        .thenApply(page -> page.events().getFirst()));
    }
}
