package io.akkord.legacy.value;

import io.akkord.api.Task;
import io.akkord.legacy.table.SourceOperations;
import io.akkord.table.internal.source.csv.CsvSource;
import io.akkord.table.internal.source.json.JsonSource;
import io.akkord.table.internal.source.parquet.ParquetSource;
import io.akkord.table.internal.source.sql.FileReferences;
import java.util.List;

/** Chooses the operations that the releases have submitted where tables have only one today. */
final class TableCalls {

    private TableCalls() {}

    /** Returns the call that stood for a listing of files without stored options. */
    static Task<?> asListed(Task<?> call) {
        long partitionBytes = argument(call, 1);
        return switch (TableCalls.<Object>argument(call, 0)) {
            case CsvSource csv when isPlain(csv) -> Task.call(SourceOperations::listCsv, csv, partitionBytes);
            case JsonSource json when isPlain(json) -> Task.call(SourceOperations::listJson, json, partitionBytes);
            case ParquetSource parquet
            when isPlain(parquet) -> Task.call(SourceOperations::listParquet, parquet.files(), partitionBytes);
            default -> call;
        };
    }

    private static boolean isPlain(Record source) {
        return ListingOptions.of(OldRecord.of(source)).isEmpty();
    }

    /** Returns the call that stood for one of {@link FileReferences#resolveUnder}, without its empty lists. */
    static Task<?> asResolved(Task<?> call) {
        if (!TableCalls.<List<?>>argument(call, 4).isEmpty()) {
            return call;
        }
        String sql = argument(call, 0);
        String directory = argument(call, 1);
        List<String> knownTables = argument(call, 2);
        List<String> virtualColumns = argument(call, 3);
        return virtualColumns.isEmpty()
                ? Task.call(SourceOperations::resolve, sql, directory, knownTables)
                : Task.call(SourceOperations::resolveWith, sql, directory, knownTables, virtualColumns);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The operation fixes the types of its arguments.
    static <T> T argument(Task<?> call, int position) {
        return (T) call.inputs().get(position).literalValue().orElseThrow();
    }
}
