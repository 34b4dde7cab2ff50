package io.akkord.persistence.postgres;

import io.akkord.api.internal.Redaction;
import io.akkord.database.SqlFailure;
import io.akkord.persistence.store.JournalUnavailableException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Errors of the database in words, with what to do about them; the states are those of the SQL standard. */
public final class PostgresProblems {

    private static final String SETTINGS = "akkord.journal.postgresql.";

    /** A write in a transaction that only reads, as all are on a standby. */
    private static final String READ_ONLY = "25006";

    /** A standby refuses to plan a statement that reads the unlogged timeline, before it notices the write. */
    private static final String UNSUPPORTED = "0A000";

    private static final String DUPLICATE = "23505";

    public static final String NO_RIGHT = "42501";

    private PostgresProblems() {}

    /** What a failed connection or question comes to. */
    public static JournalUnavailableException explain(PostgresAccess access, SQLException cause) {
        return new JournalUnavailableException(
                "the journal " + access.place() + " cannot be used: " + reason(access, cause),
                redacted(cause, message -> Redaction.message(message, access.url())));
    }

    /** A substitute keeps the SQL state, by which callers recognise an outage. */
    @SuppressWarnings("ReferenceEquality") // An exception without secrets is returned as the same instance.
    static SQLException redacted(SQLException thrown, UnaryOperator<String> redaction) {
        Throwable clean = Redaction.exception(thrown, redaction);
        if (clean == thrown) {
            return thrown;
        }
        String message = redaction.apply(String.valueOf(thrown.getMessage()));
        return isOutage(thrown)
                ? new SQLTransientConnectionException(message, thrown.getSQLState(), clean)
                : new SQLException(message, thrown.getSQLState(), clean);
    }

    private static String reason(PostgresAccess access, SQLException cause) {
        String state = SqlFailure.stateOf(cause);
        String said = Redaction.message(firstLine(cause.getMessage()), access.url());
        return switch (state) {
            case "28P01", "28000" ->
                "the server rejected the login of user " + access.user() + " (" + said + "); set " + SETTINGS
                        + "user, and the password in the environment variable AKKORD_POSTGRESQL_PASSWORD";
            case "08004" ->
                "the server asks the user " + access.user() + " for a password, but none is set (" + said
                        + "); set the environment variable AKKORD_POSTGRESQL_PASSWORD";
            case "3D000" ->
                "there is no such database (" + said + "); create it, or set " + SETTINGS + "url to another";
            case NO_RIGHT ->
                "the user " + access.user() + " may not read and write the journal (" + said
                        + "); its owner can grant that: " + grants(access);
            case READ_ONLY -> "the server is read-only (" + said + "); specify the primary";
            case "42P01", "3F000" -> missingSchema(access);
            case DUPLICATE -> "another process wrote to it concurrently (" + said + "); try again";
            case "57014", "55P03" ->
                "the server cancelled a statement (" + said
                        + "); try again, and check for long locks and the user's statement_timeout and lock_timeout";
            case "42000", "55000" -> said;
            case "53300" ->
                "the server has no connection left (" + said + "); raise its max_connections, or lower " + SETTINGS
                        + "connections";
            default ->
                isOutage(cause)
                        ? said.contains("targetServerType")
                                ? "no server there accepts writes, only standbys answer; specify the primary, or"
                                        + " all of them:" + " jdbc:postgresql://one:5432,other:5432/database"
                                : "no server answers there (" + said + "); is it running, and is " + SETTINGS
                                        + "url right?"
                        : said + " (SQL state " + state + ")";
        };
    }

    /** The statements by which the owner of the tables lets the user in, to be run as they are. */
    static String grants(PostgresAccess access) {
        String schema = access.schema();
        String to = " TO \"" + access.user().replace("\"", "\"\"") + "\"";
        return "GRANT USAGE ON SCHEMA " + schema + to
                + "; GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA " + schema + to
                + "; GRANT USAGE ON ALL SEQUENCES IN SCHEMA " + schema + to + ";";
    }

    static String missingSchema(PostgresAccess access) {
        return "its schema " + access.schema() + " has no journal; create it with: akkord journal create-schema";
    }

    private static String firstLine(@Nullable String message) {
        return message == null ? "no reason given" : message.lines().findFirst().orElse("");
    }

    /**
     * Whether an error, or a cause of it, says that the database cannot be reached at the moment: what is stored is not
     * in question, and later the same will work.
     */
    public static boolean isOutage(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLTransientConnectionException
                    || (cause instanceof SQLException sql
                            && (SqlFailure.of(sql) == SqlFailure.OUTAGE || SqlFailure.endsConnection(sql)))) {
                return true;
            }
        }
        return false;
    }

    static boolean isDuplicate(Throwable error) {
        return error instanceof SQLException sql && DUPLICATE.equals(sql.getSQLState());
    }

    /** Whether the server refused to write at all: it is a standby, or an administrator has closed it. */
    static boolean isReadOnly(Exception error) {
        return error instanceof SQLException sql
                && (READ_ONLY.equals(sql.getSQLState()) || UNSUPPORTED.equals(sql.getSQLState()));
    }
}
