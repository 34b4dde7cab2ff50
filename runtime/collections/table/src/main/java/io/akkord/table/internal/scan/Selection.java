package io.akkord.table.internal.scan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.table.schema.Column;
import java.io.UncheckedIOException;
import java.util.function.Function;

/** The rows of a source that a query needs: those that match the filter, and in any case so many from the start. */
public record Selection(Filter filter, long firstRows) {
    public static final Selection ALL = new Selection(Filter.ALL, 0);

    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param rowsBefore at least so many rows of the source precede those with these statistics */
    public boolean mayInclude(long rowsBefore, Function<Column, Bounds> statistics) {
        return rowsBefore < firstRows || filter.mayMatch(statistics);
    }

    /** Whether no row after so many is needed. */
    public boolean endsWithin(long rows) {
        return rows >= firstRows && filter.equals(Filter.NONE);
    }

    /** Returns the form in which a stored plan holds it. */
    public String encoded() {
        return JSON.valueToTree(this).toString();
    }

    public static Selection decode(String encoded) {
        try {
            return JSON.readValue(encoded, Selection.class);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
