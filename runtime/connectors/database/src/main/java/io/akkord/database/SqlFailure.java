package io.akkord.database;

import io.akkord.api.internal.Surroundings;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.cert.CertificateException;
import java.sql.BatchUpdateException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of errors of a database, by what can end them. */
public enum SqlFailure {
    /** The server is unreachable, read-only or out of resources. It is unknown whether a commit has happened. */
    OUTAGE,
    /** Another transaction was in the way. */
    CONFLICT,
    /** A statement has exceeded a limit of time or memory, which it may do once or every time. */
    LIMIT,
    /** The values of a row are refused by a type, a constraint or a trigger. */
    VALUE,
    /** Needs a change of the login, the settings, the table or the program. */
    PERMANENT;

    /** Opens a connection if necessary, and runs a transaction that may be repeated. */
    public interface Attempt<T> {
        T run() throws SQLException, IOException;
    }

    private static final List<Duration> PAUSES_AFTER_LIMIT = List.of(Duration.ofSeconds(2), Duration.ofSeconds(8));

    /** PgBouncer reports its own errors, and those of its logins to the server, as violations of the protocol. */
    private static final String OF_POOLER = "08P01";

    private record PoolerError(Pattern words, String state) {
        PoolerError(String words, String state) {
            this(Pattern.compile(words), state);
        }
    }

    private static final List<PoolerError> POOLER_ERRORS = List.of(
            new PoolerError("authentication failed|wrong password type", "28P01"),
            new PoolerError("no such database|database is required|database \".*\" does not exist", "3D000"),
            new PoolerError(
                    "no such user|role \".*\" (does not exist|is not permitted)|login rejected|pg_hba\\.conf"
                            + "|permission denied|(SSL|TLS.*) required",
                    "28000"),
            new PoolerError("unsupported startup parameter|not allowed", "42000"),
            new PoolerError("query[ _]timeout|transaction[ _]timeout", "57014"));

    public static SqlFailure of(SQLException thrown) {
        String state = stateOf(thrown);
        int code = thrown.getErrorCode();
        // PostgreSQL's driver says so if it has no password. MySQL uses this state, with a code, for too many
        // connections.
        if ((state.equals("08004") && code == 0) || lacksDriver(thrown) || hasWrongCertificate(thrown)) {
            return PERMANENT;
        } else if (code > 0 && state.matches("HY000|42000|28000|01000|70100|08S01|08004")) {
            return ofMySql(code, state);
        } else if (thrown instanceof SQLDataException || state.matches("22...|23...|44000|45000|54000|P0001")) {
            return VALUE;
        } else if (state.matches("57014|25P0[34]|53200")) {
            return LIMIT;
        } else if (state.matches("40...|55P03|HYT..") || says(thrown, ".*\\[SQLITE_BUSY.*")) {
            return CONFLICT;
        } else if (state.matches("08...|53[0-3]00|57...|70100|25006")
                || thrown instanceof SQLTransientException
                || thrown instanceof SQLRecoverableException) {
            return OUTAGE;
        }
        return says(thrown, "\\[SQLITE_(CONSTRAINT|MISMATCH|TOOBIG).*") ? VALUE : PERMANENT;
    }

    /** These states say little, and MariaDB's driver calls every error that it does not know transient. */
    private static SqlFailure ofMySql(int code, String state) {
        return switch (code) {
            // A full disk, a lack of memory or connections, and a server that is read-only.
            case 1021, 1041, 1114, 1203, 1226, 1290, 1836 -> OUTAGE;
            // A row that has changed since the snapshot, and a lock timeout.
            case 1020, 1205 -> CONFLICT;
            // The time limits of MariaDB and MySQL.
            case 1969, 3024 -> LIMIT;
            // A truncated value, an invalid string and a violated check.
            case 1265, 1366, 3819 -> VALUE;
            // A packet above max_allowed_packet, and an unsupported method of authentication.
            case 1153, 1251 -> PERMANENT;
            default -> state.matches("08...|70100") ? OUTAGE : PERMANENT;
        };
    }

    /** Whether waiting is enough. */
    public boolean passes() {
        return this == OUTAGE || this == CONFLICT;
    }

    /** Returns the SQLSTATE, which for an error of a pooler is the one that a server would have given. */
    public static String stateOf(SQLException thrown) {
        String state = String.valueOf(thrown.getSQLState());
        if (!state.equals(OF_POOLER)) {
            return state;
        }
        return POOLER_ERRORS.stream()
                .filter(error ->
                        error.words.matcher(String.valueOf(thrown.getMessage())).find())
                .map(PoolerError::state)
                .findFirst()
                .orElse(state);
    }

    /** Whether the connection has ended with the error, so that the outcome of a commit is unknown. */
    public static boolean endsConnection(SQLException thrown) {
        return String.valueOf(thrown.getSQLState()).startsWith("08");
    }

    /** Whether a statement has failed because its table, or the type or the key that comes with it, exists. */
    public static boolean isDuplicate(SQLException thrown) {
        return stateOf(thrown).matches("23000|23505|42P07|42710|42S01");
    }

    public static boolean lacksDriver(SQLException thrown) {
        return says(thrown, "No suitable driver.*");
    }

    /** The message of a failed batch quotes all values of a row, and hides the cause behind them. */
    public static SQLException causeOf(SQLException thrown) {
        return thrown instanceof BatchUpdateException && thrown.getCause() instanceof SQLException inner
                ? inner
                : thrown;
    }

    /** Repeats an attempt that has exceeded a {@link #LIMIT} twice, because the server may only have been busy. */
    public static <T> T retryingLimits(Attempt<T> attempt) throws SQLException, IOException {
        for (int tries = 1; ; tries++) {
            try {
                return attempt.run();
            } catch (SQLException e) {
                if (of(causeOf(e)) != LIMIT) {
                    throw e;
                } else if (tries > PAUSES_AFTER_LIMIT.size()) {
                    throw new SQLException(causeOf(e).getMessage() + "; this happened " + tries
                            + " times in a row, so raise the limit for this user, or make the statement faster");
                }
                pause(PAUSES_AFTER_LIMIT.get(tries - 1));
            }
        }
    }

    private static void pause(Duration time) throws InterruptedIOException {
        try {
            Surroundings.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted before a statement was repeated");
        }
    }

    private static boolean says(SQLException thrown, String pattern) {
        return String.valueOf(thrown.getMessage()).matches("(?s)" + pattern);
    }

    private static boolean hasWrongCertificate(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof CertificateException || cause instanceof FileNotFoundException);
    }
}
