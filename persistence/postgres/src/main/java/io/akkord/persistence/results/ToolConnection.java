package io.akkord.persistence.results;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.persistence.postgres.JournalPool;
import io.akkord.persistence.postgres.PostgresAccess;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one connection of a tool. It is opened on demand and closed a few seconds later, so it needs no owner. */
final class ToolConnection implements RowConnections, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ToolConnection.class);
    private static final int LIFE_SECONDS = 3;

    private final PostgresAccess access;
    private @Nullable Connection open;

    ToolConnection(PostgresAccess access) {
        this.access = access;
    }

    @Override
    public synchronized <T> T call(JournalPool.Work<T> work) throws IOException {
        if (open == null) {
            open = access.connectPatiently("akkord results");
            Delays.executor(LIFE_SECONDS, TimeUnit.SECONDS).execute(this::close);
        }
        try {
            return work.with(open);
        } catch (SQLException e) {
            close();
            throw new IOException(Redaction.message(String.valueOf(e.getMessage())), e);
        }
    }

    @Override
    public synchronized void close() {
        try (Connection closing = open) {
            open = null;
        } catch (SQLException e) {
            LOG.debug("a connection did not close: {}", e.getSQLState());
        }
    }
}
