package io.akkord.actors.inline;

import akka.actor.typed.ActorSystem;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.InlineBatch;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.chain.RecordDecoder;
import io.akkord.persistence.schema.GraphEventSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads inline results back from the journal, by the numbers of the events that hold them. What the last few events held
 * is kept: neighbouring results are mostly asked for one after the other, and that of a small graph as soon as it is
 * recorded. For the supervisor's thread.
 */
public final class JournalInlineResults {
    /** Encoded results by task. */
    public record Values(Map<Integer, byte[]> byTask) {}

    /** Events whose results are kept, each at most a megabyte. */
    private static final int KEPT_EVENTS = 16;

    /** Most completions, and most bytes of results, of an event that is kept from the moment when it is recorded. */
    private static final int FEW_COMPLETIONS = 4096;

    private static final int FEW_BYTES = 64 << 10;

    /** Neighbouring events are read in one stretch if they are no farther apart than this. */
    private static final long JOINED_GAP = 16;

    /** The most events that one query reads. */
    private static final long LONGEST_STRETCH = 64;

    /** Events from the first to the last number, both included. */
    public record Stretch(long from, long to) {}

    private final ActorSystem<?> system;
    private final String persistenceId;
    private final Supplier<CurrentEventsByPersistenceIdQuery> journal;
    private final Map<Long, CompletableFuture<InlineBatch>> kept = new LinkedHashMap<>(32, 0.75f, true);
    private final NavigableMap<Long, InlineBatch> recent = new TreeMap<>();

    /** @param readJournal path of the settings by which Akka reads the journal */
    public JournalInlineResults(ActorSystem<?> system, String persistenceId, String readJournal) {
        this(
                system,
                persistenceId,
                () -> PersistenceQuery.get(system)
                        .getReadJournalFor(CurrentEventsByPersistenceIdQuery.class, readJournal));
    }

    /** @param journal asked for when something is read: few graphs need it, and making the first takes long */
    public JournalInlineResults(
            ActorSystem<?> system, String persistenceId, Supplier<CurrentEventsByPersistenceIdQuery> journal) {
        this.system = system;
        this.persistenceId = persistenceId;
        this.journal = journal;
    }

    public CompletionStage<Values> read(int[] tasks, long[] eventNumbers) {
        long[] events = Arrays.stream(eventNumbers).sorted().distinct().toArray();
        kept.values().removeIf(CompletableFuture::isCompletedExceptionally);
        for (long event : events) {
            Optional.ofNullable(recent.get(event))
                    .ifPresent(batch -> kept.putIfAbsent(event, CompletableFuture.completedFuture(batch)));
        }
        readMissing(
                Arrays.stream(events).filter(event -> !kept.containsKey(event)).toArray());
        List<CompletableFuture<InlineBatch>> parts =
                Arrays.stream(events).mapToObj(kept::get).toList();
        forgetEldest();
        Set<Integer> wanted = Arrays.stream(tasks).boxed().collect(Collectors.toSet());
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new)).thenApply(done -> {
            Map<Integer, byte[]> found = new HashMap<>();
            parts.forEach(part -> part.join().collect(wanted, found));
            return new Values(found);
        });
    }

    private void readMissing(long[] events) {
        if (events.length == 0) {
            return;
        }
        CurrentEventsByPersistenceIdQuery query = journal.get();
        CompletableFuture<Map<Long, InlineBatch>> read = Stages.detach(Source.from(stretches(events))
                .flatMapConcat(
                        stretch -> query.currentEventsByPersistenceId(persistenceId, stretch.from(), stretch.to()))
                .runWith(
                        Sink.<Map<Long, InlineBatch>, EventEnvelope>fold(new HashMap<>(), JournalInlineResults::add),
                        system));
        for (long event : events) {
            kept.put(event, read.thenApply(all -> all.getOrDefault(event, InlineBatch.NONE)));
        }
    }

    private void forgetEldest() {
        var eldest = kept.values().iterator();
        for (int excess = kept.size() - KEPT_EVENTS; excess > 0; excess--) {
            eldest.next();
            eldest.remove();
        }
    }

    public static List<Stretch> stretches(long[] sorted) {
        List<Stretch> stretches = new ArrayList<>();
        for (int i = 0; i < sorted.length; i++) {
            int from = i;
            while (i + 1 < sorted.length
                    && sorted[i + 1] - sorted[i] <= JOINED_GAP
                    && sorted[i + 1] - sorted[from] < LONGEST_STRETCH) {
                i++;
            }
            stretches.add(new Stretch(sorted[from], sorted[i]));
        }
        return stretches;
    }

    private static Map<Long, InlineBatch> add(Map<Long, InlineBatch> all, EventEnvelope envelope) {
        GraphEvent event = RecordDecoder.decode((JournalRecord) envelope.event(), GraphEventSchema.INSTANCE);
        all.put(envelope.sequenceNr(), InlineBatch.of(event));
        return all;
    }

    public Optional<byte[]> recent(int task, long eventNumber) {
        Map<Integer, byte[]> found = new HashMap<>();
        recent.getOrDefault(eventNumber, InlineBatch.NONE).collect(Set.of(task), found);
        return Optional.ofNullable(found.get(task));
    }

    public void recorded(List<GraphEvent> events, long firstNumber) {
        for (int i = 0; i < events.size(); i++) {
            InlineBatch batch = InlineBatch.of(events.get(i));
            if (!batch.isEmpty() && batch.tasks().length <= FEW_COMPLETIONS && batch.results().length <= FEW_BYTES) {
                recent.put(firstNumber + i, batch);
            }
        }
        while (recent.size() > KEPT_EVENTS) {
            recent.pollFirstEntry();
        }
    }
}
