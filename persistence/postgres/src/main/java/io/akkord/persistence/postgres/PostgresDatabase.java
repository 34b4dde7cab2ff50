package io.akkord.persistence.postgres;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.actor.typed.ActorSystem;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import io.akkord.api.SettingsException;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.LeaseFence;
import io.akkord.persistence.timeline.TimelineWatch;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;

/**
 * The access of an actor system to its journal in PostgreSQL, which the plugins and the index share. No method blocks.
 * Stages complete on the pool's threads, so what depends on them must not block either. Safe for use by several threads.
 */
public final class PostgresDatabase implements Extension {

    static final String PLUGIN = "akka.persistence.journal.postgresql";

    private static final String SCHEMA = PLUGIN + ".schema";

    /** Akka Persistence JDBC has this setting. Ignoring it would open another schema than the one with the events. */
    private static final String JDBC_SCHEMA = PLUGIN + ".tables.event_journal.schemaName";

    private static final Duration BETWEEN_POLLS = Duration.ofSeconds(1);
    private static final int POLLS_BETWEEN_WARNINGS = 60;

    private static final AbstractExtensionId<PostgresDatabase> ID = new AbstractExtensionId<>() {
        @Override
        public PostgresDatabase createExtension(ExtendedActorSystem system) {
            return new PostgresDatabase(system);
        }
    };

    private final JournalPool pool;
    private final IndexTables tables;
    private final EventTable events;
    private final GroupCommit commits;
    private final RestingEntries entries;
    private final TimelineWatch timeline;

    private PostgresDatabase(ExtendedActorSystem system) {
        Config config = system.settings().config();
        if (config.hasPath(JDBC_SCHEMA)) {
            throw new SettingsException(
                    JDBC_SCHEMA + " has no effect; remove it, and name the schema in akkord.journal.postgresql.schema");
        }
        this.pool = new JournalPool(config);
        pool.fenceBy(LeaseFence.of(system));
        this.tables = new IndexTables(config.getString(SCHEMA));
        this.events = new EventTable(pool, tables, SerializationExtension.get(system));
        this.timeline = new TimelineWatch(tables.schema());
        this.commits = new GroupCommit(pool, new ChainedInsert(tables), timeline);
        this.entries = new RestingEntries(pool, tables);
        try {
            system.registerOnTermination((Runnable) pool::close);
        } catch (RejectedExecutionException terminated) {
            pool.close();
        }
    }

    /** Looks for a new timeline until the actor system ends, so that a coordinator notices one without reading or writing a graph. */
    public void watchTimeline(ActorSystem<?> system) {
        poll(system, 0);
    }

    private void poll(ActorSystem<?> system, long count) {
        pool.submit(connection -> {
                    if (count % POLLS_BETWEEN_WARNINGS == 0) {
                        timeline.warnOfRisks(connection);
                    }
                    return withTimeline(connection, "SELECT TRUE", row -> true);
                })
                .whenComplete((done, outage) -> {
                    if (!pool.isClosed()) {
                        system.scheduler()
                                .scheduleOnce(BETWEEN_POLLS, () -> poll(system, count + 1), system.executionContext());
                    }
                });
    }

    /** Runs a query for one value, and brings the {@link #timeline} up to date in the same statement. Every replay begins with one. */
    <T> T withTimeline(Connection connection, String sql, IndexTables.Row<T> reader, Object... values)
            throws SQLException {
        IndexTables.Row<T> both = row -> {
            timeline.saw(connection, row.getObject(2));
            return reader.of(row);
        };
        return tables.query(connection, "SELECT (" + sql + "), " + timeline.expression(), both, values)
                .getFirst();
    }

    public TimelineWatch timeline() {
        return timeline;
    }

    public static PostgresDatabase of(ClassicActorSystemProvider system) {
        return ID.get(system);
    }

    /**
     * Commits a write, after the earlier writes of its history have ended.
     *
     * <p>The cause of a failure is a {@link HistoryChangedException} if the write begins a history of which any row
     * exists, or whose name has a record. It is a {@link LostEndException} if the record that the write follows is missing
     * or is another one. After an outage it is unknown whether the write was committed. The end of the writer's
     * timeline counts as an outage.
     */
    public CompletionStage<Void> append(ChainedWrite write) {

        entries.discard(write.persistenceId());
        return commits.append(write);
    }

    /** Includes deleted events, and waits for the writes in progress, which an entity that has stopped may have left. */
    public CompletionStage<Long> highestSequenceNumber(String persistenceId) {

        return settled(persistenceId).thenCompose(settled -> storedEnd(persistenceId));
    }

    /** Returns the number of the last stored event of a history, or 0. */
    public CompletionStage<Long> storedEnd(String persistenceId) {
        return pool.submit(
                connection -> withTimeline(connection, EventTable.HIGHEST, row -> row.getLong(1), persistenceId));
    }

    CompletionStage<?> settled(String persistenceId) {
        return commits.settled(persistenceId);
    }

    public JournalPool pool() {
        return pool;
    }

    public IndexTables tables() {
        return tables;
    }

    EventTable events() {
        return events;
    }

    RestingEntries entries() {
        return entries;
    }
}
