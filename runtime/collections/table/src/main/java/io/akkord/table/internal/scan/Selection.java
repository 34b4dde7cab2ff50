package io.akkord.table.internal.scan;

import io.akkord.table.schema.Column;
import java.util.function.Function;

/** The rows of a source that a query needs: those that match the filter, and in any case so many from the start. */
public record Selection(Filter filter, long firstRows) {
    public static final Selection ALL = new Selection(Filter.ALL, 0);

    /** @param rowsBefore at least so many rows of the source precede those with these statistics */
    public boolean mayInclude(long rowsBefore, Function<Column, Bounds> statistics) {
        return rowsBefore < firstRows || filter.mayMatch(statistics);
    }

    /** Whether no row after so many is needed. */
    public boolean endsWithin(long rows) {
        return rows >= firstRows && filter.equals(Filter.NONE);
    }
}
