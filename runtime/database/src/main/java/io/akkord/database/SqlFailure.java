package io.akkord.table.internal.jdbc;

import java.io.FileNotFoundException;
import java.security.cert.CertificateException;
import java.sql.BatchUpdateException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Tells errors that may pass from those that need a change of the settings, the table or the program. */
public final class Outages {

    /** The beginnings of SQLSTATE for connections, rollbacks, resources, shutdowns, locks, kills, timeouts and standbys. */
    private static final List<String> STATES = List.of("08", "40", "53", "57", "55P03", "70100", "HYT", "25006");

    /** MySQL's codes for a full disk, a lack of memory or connections, a lock timeout, and a server that is read-only. */
    private static final Set<Integer> MYSQL_CODES = Set.of(1021, 1041, 1114, 1203, 1205, 1226, 1290, 1836);

    /** MySQL's codes for a truncated value, an invalid string and a violated check. */
    private static final Set<Integer> MYSQL_ROW_CODES = Set.of(1265, 1366, 3819);

    private Outages() {}

    /** The message of a failed batch quotes all values of a row, and hides the cause behind them. */
    public static SQLException causeOf(SQLException thrown) {
        return thrown instanceof BatchUpdateException && thrown.getCause() instanceof SQLException inner
                ? inner
                : thrown;
    }

    public static boolean lacksDriver(SQLException thrown) {
        return String.valueOf(thrown.getMessage()).startsWith("No suitable driver");
    }

    public static boolean mayPass(SQLException thrown) {
        String state = String.valueOf(thrown.getSQLState());
        // PostgreSQL's driver says so if it has no password. MySQL uses this state, with a code, for too many
        // connections.
        boolean isRejected = state.equals("08004") && thrown.getErrorCode() == 0;
        if (isRejected || lacksDriver(thrown) || hasWrongCertificate(thrown)) {
            return false;
        }
        // MariaDB's driver calls every error that it does not know transient, even a missing value.
        if (List.of("HY000", "42000", "01000", "45000").contains(state) && thrown.getErrorCode() > 0) {
            return MYSQL_CODES.contains(thrown.getErrorCode());
        }
        return thrown instanceof SQLTransientException
                || thrown instanceof SQLRecoverableException
                || STATES.stream().anyMatch(state::startsWith)
                || String.valueOf(thrown.getMessage()).contains("[SQLITE_BUSY");
    }

    /** Whether the values of a row have caused the error: a conversion, a constraint, a size limit or a trigger. */
    public static boolean isOfRow(SQLException thrown) {
        return thrown instanceof SQLDataException
                || String.valueOf(thrown.getSQLState()).matches("22...|23...|44000|45000|54000|P0001")
                || (String.valueOf(thrown.getSQLState()).matches("HY000|01000")
                        && MYSQL_ROW_CODES.contains(thrown.getErrorCode()))
                || String.valueOf(thrown.getMessage()).matches("(?s)\\[SQLITE_(CONSTRAINT|MISMATCH|TOOBIG).*");
    }

    private static boolean hasWrongCertificate(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof CertificateException || cause instanceof FileNotFoundException);
    }
}
