package io.akkord.persistence.manage;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.chain.JournalRecordSerializer;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.HistoryVerifier;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.Series;
import io.akkord.persistence.verify.CheckpointLedger;
import io.akkord.persistence.verify.CodeLedger;
import io.akkord.persistence.verify.JournalCheck;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One history of a journal that is being written, read once into a file and verified. One thread.
 *
 * @param events read from that file, until it is written again
 * @param end the last one's place in the chain
 * @param isEmpty whether there is nothing, or nothing but the record that the graph was deleted
 * @param outcome how the graph has ended, if it has
 * @param stored task numbers and CRC32C of the stored results that it names
 * @param programs the hashes of the sent code that it may still run
 * @param first the number of the first event that the journal still has, or 0
 * @param lastMillis the latest credible time of the events, or 0
 * @param hasCredibleEnd whether the time of the last event is credible
 * @param hasRestatement whether the events include a state that replaces all earlier ones
 * @param isCut whether the journal has later events
 */
record HistoryCopy(
        Series<JournalEntry> events,
        ChainPosition end,
        Optional<Damage> damage,
        boolean isEmpty,
        Optional<GraphEvent.GraphCompleted> outcome,
        Map<Integer, Integer> stored,
        List<String> programs,
        long first,
        long lastMillis,
        boolean hasCredibleEnd,
        boolean hasRestatement,
        boolean isCut) {

    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(10);

    /** Returns 0 for a time in the future. It comes from a wrong clock, and as the moment of a backup it would cut nothing. */
    static long credible(long millis) {
        return millis > System.currentTimeMillis() + CLOCK_TOLERANCE.toMillis() ? 0 : millis;
    }

    /** Whether the events are of use although those before them were deleted. */
    boolean isSelfContained() {
        return hasRestatement && damage.isEmpty();
    }

    static HistoryCopy of(GraphJournal histories, String id, Path spool) throws IOException {
        return until(Long.MAX_VALUE, histories, id, spool);
    }

    /** Leaves out the commits that were written after a time. */
    static HistoryCopy until(long millis, GraphJournal histories, String id, Path spool) throws IOException {
        Reading reading = new Reading(id);
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(spool)))) {
            histories.forEachStored(id, entry -> {
                if (reading.admits(entry, millis)) {
                    write(out, entry);
                    reading.take(entry);
                }
            });
        }
        int count = reading.count;
        return of(histories, id, reading, new Series<>(count, consumer -> read(spool, count, consumer)));
    }

    /** The history of a journal that does not change needs no file. Its events can be read while the journal is open. */
    static HistoryCopy inPlace(GraphJournal histories, String id) {
        Reading reading = new Reading(id);
        histories.forEachStored(id, reading::take);
        return of(
                histories, id, reading, new Series<>(reading.count, consumer -> histories.forEachStored(id, consumer)));
    }

    private static HistoryCopy of(GraphJournal histories, String id, Reading reading, Series<JournalEntry> events) {
        return new HistoryCopy(
                events,
                reading.verifier.head(),
                reading.verifier.end(
                        reading.isCut ? reading.verifier.head().number() : histories.highestSequenceNumber(id)),
                events.size() == 0 || reading.isPruned,
                reading.outcome,
                reading.ledger.digests(),
                GraphHistories.isGraph(id) ? reading.code.programs(GraphHistories.graphOf(id)) : List.of(),
                reading.first,
                reading.lastMillis,
                reading.hasCredibleEnd,
                reading.hasRestatement,
                reading.isCut);
    }

    private static final class Reading {
        final HistoryVerifier<?> verifier;
        final CheckpointLedger ledger = new CheckpointLedger();
        final CodeLedger code = new CodeLedger();
        Optional<GraphEvent.GraphCompleted> outcome = Optional.empty();
        boolean isPruned;
        int count;
        long first;
        long lastMillis;
        boolean hasCredibleEnd = true;
        boolean hasRestatement;
        boolean isCut;

        Reading(String id) {
            this.verifier = new HistoryVerifier<>(id, JournalCheck.schemaOf(id), null);
        }

        boolean admits(JournalEntry entry, long untilMillis) {
            first = first == 0 ? entry.sequenceNumber() : first;
            isCut |= credible(entry.wallMillis()) > untilMillis;
            return !isCut;
        }

        void take(JournalEntry entry) {
            count++;
            long millis = credible(entry.wallMillis());
            lastMillis = Math.max(lastMillis, millis);
            hasCredibleEnd = millis == entry.wallMillis();
            if (verifier.next(entry).map(StoredEvent::event).orElse(null) instanceof GraphEvent event) {
                ledger.apply(event);
                code.apply(event);
                isPruned = event instanceof GraphEvent.GraphPruned;
                hasRestatement |= switch (event) {
                    case GraphEvent.GraphRestated piece -> piece.last();
                    case GraphEvent.GraphPruned _, GraphEvent.RunBegan _ -> true;
                    case GraphEvent.ResultsCarried _,
                            GraphEvent.RunRequested _,
                            GraphEvent.RunInherited _,
                            GraphEvent.OfEpoch _,
                            GraphEvent.OfSubmission _,
                            GraphEvent.OfAttempt _,
                            GraphEvent.OfIntervention _,
                            GraphEvent.OfResult _,
                            GraphEvent.OfWorker _,
                            GraphEvent.OfCall _,
                            GraphEvent.OfChoice _,
                            GraphEvent.OfWait _,
                            GraphEvent.OfCode _,
                            GraphEvent.OfControl _,
                            GraphEvent.OfEnd _,
                            GraphEvent.OfSchedule _ -> false;
                };
                outcome = GraphEvent.endAfter(event, outcome);
            }
        }
    }

    private static void write(DataOutputStream out, JournalEntry entry) {
        try {
            out.writeLong(entry.sequenceNumber());
            out.writeLong(entry.wallMillis());
            ArchiveFile.write(out, entry.payload());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void read(Path spool, int count, Consumer<JournalEntry> consumer) {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(spool)))) {
            for (int i = 0; i < count; i++) {
                long number = in.readLong();
                long wallMillis = in.readLong();
                consumer.accept(new JournalEntry(
                        number, JournalRecordSerializer.IDENTIFIER, ArchiveFile.bytes(in), "backup", wallMillis));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
