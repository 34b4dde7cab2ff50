package io.akkord.table.internal.database;

import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends rows to the staging table in statements of moderate size, so that a time limit of statements does not limit a partition. */
interface RowWriter {
    /** @param row holds the results of {@link ExactValues} */
    void add(List<@Nullable Object> row) throws SQLException;

    void flush() throws SQLException;
}
