package io.akkord.table.internal.database;

import io.akkord.database.Identifiers;
import io.akkord.table.internal.value.Names;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/** Counts the commits of Akkord's writes to one table. Its row in the table of batches makes them take turns. */
record TableVersion(DatabaseSql sql, String table) {

    /** This may end the transaction. */
    long current() throws SQLException {
        sql.batches().enrol(series(), 0);
        return sql.batches().numberOf(series()).orElseThrow();
    }

    void advance() throws SQLException {
        sql.batches().increment(series());
    }

    /** Advances the version if it is the given one, and returns whether it was. */
    boolean advanceFrom(long version) throws SQLException {
        return sql.batches().replace(series(), version, version, version + 1);
    }

    /** All spellings of a name have one series. Tables whose names differ only in their case share one too. */
    private String series() throws SQLException {
        List<String> parts = Identifiers.parts(table);
        String name = sql.schemaOf(table) + "." + parts.getLast();
        return Names.ofContent("table", name.toLowerCase(Locale.ROOT));
    }
}
