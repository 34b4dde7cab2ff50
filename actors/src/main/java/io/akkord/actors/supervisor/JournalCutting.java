package io.akkord.actors.supervisor;

import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.entity.HistoryEraser;
import io.akkord.actors.inline.InlineResults;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.space.CompactionRule;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.Arrays;
import java.util.List;

/**
 * Keeps the journal of a graph that runs for long from growing for ever: has the graph said again now and then, and deletes
 * what came before the compaction before. What a life does not get to is asked for again by the next. For the
 * supervisor's thread.
 */
final class JournalCutting {

    private final ActorContext<GraphCommand> context;
    private final String persistenceId;
    private final GraphScheduler scheduler;
    private final InlineResults inline;
    private final CompactionRule rule;
    private boolean reading;

    JournalCutting(
            ActorContext<GraphCommand> context,
            String persistenceId,
            GraphScheduler scheduler,
            InlineResults inline,
            CompactionRule rule) {
        this.context = context;
        this.persistenceId = persistenceId;
        this.scheduler = scheduler;
        this.inline = inline;
        this.rule = rule;
    }

    /** A life begins: what the one before wanted to delete may still be there. */
    void start() {
        deleteBefore(scheduler.firstEvent());
    }

    /** Begins a compaction if it is time: with the inline results that it needs. */
    private void look() {
        if (reading || !scheduler.compaction().isDue(rule)) {
            return;
        }
        reading = true;
        int[] tasks = scheduler.compaction().wanted();
        long[] events =
                Arrays.stream(tasks).mapToLong(scheduler.results()::inlineEvent).toArray();
        context.pipeToSelf(
                inline.read(tasks, events),
                (values, error) -> values == null
                        ? new SupervisorMessage.CompactionUnreadable(String.valueOf(error))
                        : new SupervisorMessage.CompactionRead(values));
    }

    /** Decided on by the next decision, unless something is wanted by now that was not read. */
    void read(SupervisorMessage.CompactionRead read) {
        reading = false;
        scheduler.compaction().record(read.values().byTask(), System.currentTimeMillis());
    }

    void unreadable(SupervisorMessage.CompactionUnreadable failed) {
        reading = false;
        context.getLog().warn("the oldest events of {} could not be deleted yet: {}", persistenceId, failed.message());
    }

    /** These are recorded: if they say the graph again, what came before the last time can go. */
    void recorded(List<GraphEvent> events) {
        if (!events.isEmpty()) {
            look();
        }
        for (GraphEvent event : events) {
            if (event instanceof GraphEvent.ResultsCarried carried && carried.index() == 0) {
                deleteBefore(carried.cutBefore());
            }
        }
    }

    private void deleteBefore(long event) {
        if (event > 1) {
            HistoryEraser.begin(
                    context,
                    new HistoryEraser.Order(persistenceId, event - 1, event - 1, () -> {}),
                    context.getSystem().ignoreRef());
        }
    }
}
