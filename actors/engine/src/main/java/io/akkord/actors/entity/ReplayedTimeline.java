package io.akkord.actors.entity;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.node.NodeSettings;
import io.akkord.persistence.postgres.PostgresDatabase;
import io.akkord.persistence.store.JournalBackend;
import io.akkord.persistence.timeline.TimelineWatch;
import org.jspecify.annotations.Nullable;

/** The timeline in which an actor has read a shared journal. What it holds is void in any other. For the actor's thread. */
public final class ReplayedTimeline {

    private final @Nullable TimelineWatch watch;
    private @Nullable Runnable listener;
    private String written = "";
    private final long changes;

    public ReplayedTimeline(ActorSystem<?> system, NodeSettings.Storage storage) {
        this.watch = storage.backend().isShared() && JournalBackend.POSTGRESQL.isUsedBy(system)
                ? PostgresDatabase.of(system).timeline()
                : null;
        this.changes = watch == null ? 0 : watch.changes();
    }

    public long id() {
        return watch == null ? 0 : watch.current();
    }

    /** Whether the actor's state was read in the timeline with this id. */
    public boolean is(long timeline) {
        return id() == timeline && !isOver();
    }

    public boolean isOver() {
        return watch != null && watch.changes() != changes;
    }

    /** Until {@link #close}, the actor gets the message when the timeline ends, or at once if it has ended. Its history then takes no further write. */
    public <M> void onEnd(String history, ActorRef<M> actor, M message) {
        if (watch != null) {
            written = history;
            watch.bind(history, changes);
            listener = () -> actor.tell(message);
            watch.subscribe(listener);
            if (isOver()) {
                actor.tell(message);
            }
        }
    }

    public void close() {
        if (watch != null && listener != null) {
            watch.unsubscribe(listener);
            watch.unbind(written, changes);
        }
    }
}
