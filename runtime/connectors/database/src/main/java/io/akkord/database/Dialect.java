package io.akkord.database;

import java.sql.Connection;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;

/** The kinds of databases whose SQL or transactions differ in a way that matters here. */
public enum Dialect {
    POSTGRESQL,
    /** Includes MariaDB. */
    MYSQL,
    SQL_SERVER,
    H2,
    SQLITE,
    HSQLDB,
    /** Can be read, which needs only standard queries, but not written. */
    UNKNOWN;

    public static Dialect of(Connection connection) throws SQLException {
        return switch (connection.getMetaData().getDatabaseProductName()) {
            case "PostgreSQL" -> POSTGRESQL;
            case "MariaDB", "MySQL" -> MYSQL;
            case "Microsoft SQL Server" -> SQL_SERVER;
            case "H2" -> H2;
            case "SQLite" -> SQLITE;
            case "HSQL Database Engine" -> HSQLDB;
            default -> UNKNOWN;
        };
    }

    /** Whether any reader may see the rows of open transactions, with the isolation level READ UNCOMMITTED. */
    public boolean showsUncommittedRows() {
        return this == MYSQL || this == SQL_SERVER;
    }

    /** Whether the column holds instants, but the driver exchanges them as local times in the zone of the session. */
    public boolean hidesInstants(ResultSetMetaData columns, int column) throws SQLException {
        return this == MYSQL && columns.getColumnTypeName(column).equalsIgnoreCase("TIMESTAMP");
    }

    /** Whether a query has failed because its table does not exist. */
    public boolean isMissingTable(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        return switch (this) {
            case SQLITE -> String.valueOf(failure.getMessage()).contains("no such table");
            case HSQLDB -> state.equals("42501");
            default -> state.matches("42P01|42S0[234]") || (this == SQL_SERVER && failure.getErrorCode() == 208);
        };
    }

    public String createIfMissing(String table) {
        return this == SQL_SERVER
                ? "IF OBJECT_ID('" + table + "') IS NULL CREATE TABLE " + table
                : "CREATE TABLE IF NOT EXISTS " + table;
    }
}
