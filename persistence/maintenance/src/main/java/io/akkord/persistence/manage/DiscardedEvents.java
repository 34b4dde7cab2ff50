package io.akkord.persistence.manage;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.RecordDecoder;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.schema.SchemaException;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalEntry;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Describes the events that are discarded when a history is truncated.
 *
 * @param persistenceId whose history
 * @param kept number of the last event that stays
 * @param events how many are stored behind it
 * @param completions how many of them recorded the end of a task, as far as they can be read
 */
public record DiscardedEvents(String persistenceId, long kept, long events, long completions) {

    private static final Logger LOG = LoggerFactory.getLogger(DiscardedEvents.class);

    /** Looks at what is stored, whether it is intact or not. */
    public static DiscardedEvents of(GraphJournal histories, String persistenceId, long kept) {
        long[] counts = new long[2];
        try {
            histories.forEachStored(persistenceId, entry -> {
                if (entry.sequenceNumber() > kept) {
                    counts[0]++;
                    counts[1] += GraphHistories.isGraph(persistenceId) ? completions(entry) : 0;
                }
            });
        } catch (UncheckedIOException e) {
            LOG.debug("events after a damaged block are not counted", e);
        }
        return new DiscardedEvents(persistenceId, kept, counts[0], counts[1]);
    }

    private static int completions(JournalEntry entry) {
        try {
            return RecordDecoder.decode(entry.record(), GraphEventSchema.INSTANCE)
                            instanceof GraphEvent.TasksCompleted completed
                    ? completed.completions().count()
                    : 0;
        } catch (SchemaException e) {
            return 0;
        }
    }

    @Override
    public String toString() {
        return "the " + events + " events of " + persistenceId + " after event " + kept
                + (completions == 0 ? "" : ", with " + completions + " completed tasks, which run again");
    }
}
