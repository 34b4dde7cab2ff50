package io.akkord.actors.index;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.akkord.actors.node.SameThreadExecutor;
import io.akkord.persistence.leveldb.LevelDbJournal;
import io.akkord.persistence.postgres.PostgresIndex;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.JournalBackend;

/** The index of graphs in the journal of a coordinator's actor system. */
public final class JournalIndex implements Extension {

    private final GraphIndex index;

    private JournalIndex(ActorSystem<?> system) {
        this.index = JournalBackend.POSTGRESQL.isUsedBy(system)
                ? new PostgresIndex(system)
                : LevelDbJournal.start(system, SameThreadExecutor::releaseFollowers);
    }

    /** The first call starts the journal, and must come before anything of the actor system persists. */
    public static GraphIndex of(ActorSystem<?> system) {
        return system.registerExtension(Id.INSTANCE).index;
    }

    private static final class Id extends ExtensionId<JournalIndex> {
        private static final Id INSTANCE = new Id();

        @Override
        public JournalIndex createExtension(ActorSystem<?> system) {
            return new JournalIndex(system);
        }
    }
}
