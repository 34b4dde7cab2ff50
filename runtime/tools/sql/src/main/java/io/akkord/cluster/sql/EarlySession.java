package io.akkord.cluster.sql;

import io.akkord.api.AkkordException;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.cluster.temporary.TemporarySessions;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.plan.syntax.Dialect;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A session without a node, whose engines start on another processor while the command line is parsed. */
final class EarlySession {
    private static final AtomicReference<@Nullable Session> WAITING = new AtomicReference<>();

    private EarlySession() {}

    /** If no command takes the session, it ends with the process. */
    static void start() {
        Session session = TemporarySessions.direct();
        if (WAITING.compareAndSet(null, session)) {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> poll().ifPresent(Session::close), "akkord-sql-unused"));
            DaemonThreads.start("akkord-sql-warm-up", () -> warmUp(session));
        }
    }

    /** The caller closes it. */
    static Session take() {
        return poll().orElseGet(TemporarySessions::direct);
    }

    private static Optional<Session> poll() {
        return Optional.ofNullable(WAITING.getAndSet(null));
    }

    private static void warmUp(Session session) {
        try {
            session.compute(Task.call(EarlySession::startEngines));
        } catch (AkkordException reportedByTheFirstQuery) {
            // The session may also have been closed meanwhile.
        }
    }

    private static boolean startEngines() throws SQLException, IOException {
        Workspace.open().close();
        try (Workspace planning = Workspace.forPlanning()) {
            Dialect dialect = new Dialect(planning);
            return dialect.isAggregate(dialect.parse(dialect.explain("SELECT sum(range) FROM range(2)"))
                    .findParent("function_name"));
        }
    }
}
