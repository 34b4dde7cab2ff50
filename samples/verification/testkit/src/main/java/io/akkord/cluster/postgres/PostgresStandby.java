package io.akkord.cluster.postgres;

import io.akkord.api.AkkordException;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.cluster.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The asynchronous standby of a {@link PostgresServer}, on loopback: can be cut off, so that it stays behind, and take the
 * place of the first. Not safe for use by several threads.
 */
public final class PostgresStandby {

    private static final int LOOKS = 600;
    private static final int LOOK_MILLIS = 50;

    private final PostgresServer primary;
    private final Path data;
    private final int port = FreePorts.choose(1).getFirst();
    private @Nullable ServerProcess process;

    /** Copies the data of the primary, which does not run. */
    PostgresStandby(PostgresServer primary, Path original, ServerFiles files, ServerAccount account) {
        this.primary = primary;
        this.data = files.root().resolve("data-" + port);
        ServerProcess.run(account.command(List.of("cp", "-a", original.toString(), data.toString())), files);
        try {
            account.own(Files.createFile(data.resolve("standby.signal")));
        } catch (IOException e) {
            throw new UncheckedIOException("the standby cannot be created", e);
        }
    }

    /** @param from the primary, as PostgreSQL's own library wants it */
    void start(String from) {
        process = primary.launch(data, port);
        follow(from);
        await("SELECT count(*) = 1 FROM pg_stat_wal_receiver WHERE status = 'streaming'");
    }

    private void follow(String from) {
        run("ALTER SYSTEM SET primary_conninfo = '" + from + "'");
        run("SELECT pg_reload_conf()");
    }

    Path data() {
        return data;
    }

    int port() {
        return port;
    }

    /** It catches up with the primary, and from then on receives nothing of what the primary commits. */
    public void cutOff() {
        try (Connection connection = primary.connect(primary.port(), "akkord");
                Statement statement = connection.createStatement()) {
            statement.execute("CHECKPOINT");
            try (ResultSet row = statement.executeQuery("SELECT pg_current_wal_flush_lsn()")) {
                row.next();
                await("SELECT pg_last_wal_receive_lsn() >= '" + row.getString(1) + "'");
            }
        } catch (SQLException e) {
            throw new AkkordException("the primary does not answer: " + e.getMessage(), e);
        }
        follow("");
        await("SELECT count(*) = 0 FROM pg_stat_wal_receiver");
    }

    /** Makes it the primary, with what it has; the other one must not run any more. */
    public void promote() {
        run("SELECT pg_promote()");
        await("SELECT NOT pg_is_in_recovery()");
    }

    void stop() {
        if (process != null) {
            process.stop();
        }
    }

    private void run(String statement) {
        try (Connection connection = primary.connect(port, "akkord");
                Statement run = connection.createStatement()) {
            run.execute(statement);
        } catch (SQLException e) {
            throw new AkkordException("the standby rejected \"" + statement + "\": " + e.getMessage(), e);
        }
    }

    private void await(String condition) {
        for (int look = 0; !holds(condition); look++) {
            if (look == LOOKS) {
                throw new AkkordException("the standby did not reach this condition: " + condition);
            }
            Delays.completeOnTimeout(new CompletableFuture<Void>(), null, LOOK_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private boolean holds(String condition) {
        try (Connection connection = primary.connect(port, "akkord");
                Statement question = connection.createStatement();
                ResultSet row = question.executeQuery(condition)) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException e) {
            throw new AkkordException("the standby does not answer: " + e.getMessage(), e);
        }
    }
}
