package io.akkord.table.stage;

import io.akkord.table.engine.Sql;
import java.util.List;

/**
 * A table in the query of a stage. For tasks that are not among its readers it is empty: so each side of a union has tasks of its own.
 *
 * @param picks its columns
 */
public record Input(String name, Origin origin, List<Pick> picks, Share share, int firstReader, int readers) {
    /** What the n-th reader gets. */
    public enum Share {
        /** The n-th partition. */
        PARTITION,
        /** The n-th bucket of each partition. */
        BUCKET,
        /** All rows, in their order. */
        ALL
    }

    /** A column of the origin, by its number, and what the query calls it. */
    public record Pick(int column, String name) {}

    /** How many partitions or buckets a task gets. */
    public int piecesFor(int task) {
        if (task < firstReader || task >= firstReader + readers) {
            return 0;
        }
        return share == Share.PARTITION ? 1 : origin.partitions();
    }

    /** The same, read whole by each of so many tasks. */
    public Input wholeFor(int tasks) {
        return new Input(name, origin, picks, Share.ALL, 0, tasks);
    }

    /** The same, with so many other tasks before its readers. */
    public Input behind(int tasks) {
        return new Input(name, origin, picks, share, firstReader + tasks, readers);
    }

    /** Its entry in a WITH clause, given a query with the columns of the origin. */
    public String define(String rows) {
        String picked = Sql.list(picks, pick -> "#" + (pick.column() + 1) + " AS " + Sql.name(pick.name()));
        return Sql.inline(name, "SELECT " + (picks.isEmpty() ? "true" : picked) + " FROM (" + rows + ")");
    }
}
