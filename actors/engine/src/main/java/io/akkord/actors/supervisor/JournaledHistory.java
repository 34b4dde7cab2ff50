package io.akkord.actors.supervisor;

import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.admin.LiveJournal;
import io.akkord.actors.entity.HistoryEraser;
import io.akkord.actors.inline.JournalInlineResults;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.GraphHistory;
import io.akkord.core.supervisor.host.StoreAnswer;
import io.akkord.persistence.schema.SchemaException;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalBackend;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A graph's events in the journal of Akka Persistence. */
record JournaledHistory(
        ActorContext<GraphCommand> context, Environment environment, GraphId id, JournalInlineResults inline)
        implements GraphHistory {
    @Override
    public void readResults(int[] tasks, long[] events, Consumer<StoreAnswer<Map<Integer, byte[]>>> answer) {
        inline.read(tasks, events)
                .<StoreAnswer<Map<Integer, byte[]>>>thenApply(values -> new StoreAnswer.Done<>(values.byTask()))
                .exceptionally(error -> isDamage(error)
                        ? new StoreAnswer.Failed<>(Results.causeOf(error).toString())
                        : new StoreAnswer.Unknown<>(Results.causeOf(error).toString()))
                .thenAccept(answer);
    }

    private static boolean isDamage(@Nullable Throwable error) {
        return error instanceof SchemaException || (error != null && isDamage(error.getCause()));
    }

    @Override
    public Optional<byte[]> recent(int task, long event) {
        return inline.recent(task, event);
    }

    @Override
    public void recorded(List<GraphEvent> events, long firstNumber) {
        inline.recorded(events, firstNumber);
    }

    @Override
    public void deleteBefore(long event) {
        HistoryEraser.begin(
                context,
                new HistoryEraser.Order(GraphHistories.idOf(id), event - 1, event - 1, () -> {}),
                context.getSystem().ignoreRef());
    }

    @Override
    public boolean isShared() {
        return backend().isShared();
    }

    @Override
    public void readBeginning(LongConsumer wallMillis) {
        new LiveJournal(context.getSystem(), backend()).readBeginning(id, wallMillis);
    }

    private JournalBackend backend() {
        return environment.settings().storage().backend();
    }
}
