package io.akkord.table.internal.source.file;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A range of a file, in the unit of its format.
 *
 * @param pathValues of the {@link PathColumns}, which are the last of the table
 */
public record Piece(StoredFile file, long from, long to, List<Optional<String>> pathValues) {
    /** The path's values as SQL. */
    public List<String> constants(List<Column> columns) {
        int first = columns.size() - pathValues.size();
        return IntStream.range(0, pathValues.size())
                .mapToObj(i -> Sql.cast(
                        pathValues.get(i).map(Sql::text).orElse("NULL"),
                        columns.get(first + i).type()))
                .toList();
    }
}
