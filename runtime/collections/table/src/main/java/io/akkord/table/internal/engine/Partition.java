package io.akkord.table.internal.engine;

import io.akkord.api.internal.RowCount;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** A piece of a table that one task reads: a record, as it travels. It gives the same rows in the same order each time, or fails. */
public interface Partition {
    /**
     * A query that gives the rows for as long as the workspace is open; it may run several times, or only in part.
     *
     * @param columns of the table: the query has their types in their order, by whichever names
     * @param needed numbers of the columns that will be looked at; the others may be null
     */
    String open(Workspace workspace, List<Column> columns, Set<Integer> needed) throws SQLException, IOException;

    /**
     * The same without the files that are not wanted.
     *
     * @param wanted is asked with what the path of a file gives the last columns, in SQL
     */
    default Partition keeping(Predicate<List<String>> wanted, List<Column> columns) {
        return this;
    }

    /** Returns the number of rows, or {@link RowCount#NONE} if they would have to be read for that. */
    default long count() {
        return RowCount.NONE;
    }

    /** After a statement that read this partition, among others, has failed: what is wrong with it, if anything. */
    default Optional<TableException> diagnose(Workspace workspace, List<Column> columns, SQLException failure)
            throws SQLException, IOException {
        return Optional.empty();
    }

    /**
     * If this partition fails at a column that its table lacks, such as a JSON field beyond the sample, returns one that
     * passes over such columns.
     */
    default Optional<Partition> ignoringUnknownColumns() {
        return Optional.empty();
    }
}
