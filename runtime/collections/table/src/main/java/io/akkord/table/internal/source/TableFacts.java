package io.akkord.table.internal.source;

import io.akkord.table.schema.Column;
import java.util.List;

/**
 * What plans go by. Only the columns have to be exact; a wrong figure costs time.
 *
 * @param label for people, such as the pattern of the files
 * @param columns no two names are equal but for their case
 * @param statistics of each column; or empty, if nothing is known
 * @param isCheapToRead whether reading some columns again takes no more than reading them from a local Parquet file
 * @param guesses what was guessed about the files, a line each, with the option that says otherwise
 */
public record TableFacts(
        String label,
        List<Column> columns,
        long rows,
        List<Statistics> statistics,
        boolean isCheapToRead,
        List<String> guesses) {
    /**
     * @param distinct how many different values there are in the whole table; its rows, if that is unknown
     * @param bytes of one value in memory, on average
     */
    public record Statistics(long distinct, int bytes) {}
}
