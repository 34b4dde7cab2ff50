package io.akkord.cluster.sql;

import io.akkord.api.AkkordException;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.table.engine.Workspace;
import io.akkord.table.plan.syntax.Dialect;
import java.io.IOException;
import java.sql.SQLException;

/** Starts the engines on another processor, while the first statement is parsed and its files are sampled. */
final class EngineWarmUp {
    private EngineWarmUp() {}

    static Session startIn(Session session) {
        DaemonThreads.start("akkord-engine-warm-up", () -> {
            try {
                session.compute(Task.call(EngineWarmUp::run));
            } catch (AkkordException reportedByTheFirstQuery) {
                // The session may also have been closed meanwhile.
            }
        });
        return session;
    }

    private static boolean run() throws SQLException, IOException {
        Workspace.open().close();
        try (Workspace planning = Workspace.forPlanning()) {
            Dialect dialect = new Dialect(planning);
            return dialect.isAggregate(dialect.parse(dialect.explain("SELECT sum(range) FROM range(2)"))
                    .findParent("function_name"));
        }
    }
}
