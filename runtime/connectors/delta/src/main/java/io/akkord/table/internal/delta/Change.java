package io.akkord.table.internal.delta;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.write.WriteOptions.Condition;
import io.delta.kernel.types.StructField;
import io.delta.kernel.types.TimestampType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a write wants to commit.
 *
 * @param table the definition after the commit
 * @param added the files with new rows
 * @param parameters describe the operation in the table's history
 */
public record Change(
        DeltaWrite write,
        DeltaWrite.Base base,
        TableDefinition table,
        Operation operation,
        Map<String, String> parameters,
        List<LoggedFile> added,
        Removal removal,
        Optional<Transaction> transaction) {

    Change(
            DeltaWrite write,
            DeltaWrite.Base base,
            TableDefinition table,
            Operation operation,
            Map<String, String> parameters,
            List<LoggedFile> added,
            Removal removal) {
        this(write, base, table, operation, parameters, added, removal, Optional.empty());
    }

    /** The log keeps the last version of each application, also in its checkpoints. */
    public record Transaction(String application, long version) {
        ObjectNode action(long time) {
            ObjectNode action = DeltaLog.JSON.createObjectNode();
            action.putObject("txn")
                    .put("appId", application)
                    .put("version", version)
                    .put("lastUpdated", time);
            return action;
        }
    }

    /** The names are those of the table's history. */
    public enum Operation {
        WRITE,
        MERGE,
        DELETE,
        OPTIMIZE
    }

    /**
     * The rows that leave the table.
     *
     * @param isTotal whether these are all rows that it has at the time of the commit
     * @param files the IDs of the files that are replaced
     * @param copies the new files for those of their rows that stay
     * @param searched holds for every row that the write would remove, so the write is outdated if such a row has been added
     */
    public record Removal(
            boolean isTotal, List<String> files, List<LoggedFile> copies, long rows, Optional<Condition> searched) {
        static final Removal NONE = new Removal(false, List.of(), List.of(), 0, Optional.empty());
        static final Removal ALL = new Removal(true, List.of(), List.of(), 0, Optional.empty());
    }

    boolean changesData() {
        return operation != Operation.OPTIMIZE;
    }

    /**
     * Returns the new files, of which the copies spell their partitions as the originals do. Spark reads an instant without an offset
     * in its own time zone, so adding one would shift the rows for it.
     */
    List<LoggedFile> newFilesFor(List<LoggedFile> originals) {
        List<LoggedFile> copies = removal.copies;
        for (StructField field : table.schema().fields()) {
            if (field.getDataType() instanceof TimestampType
                    && Names.indexOf(field.getName(), table.partitionColumns()) >= 0) {
                String key = table.mapping().physicalName(field);
                Map<String, List<String>> spellings = originals.stream()
                        .map(file -> file.partitionValues().getOrDefault(key, ""))
                        .distinct()
                        .collect(Collectors.groupingBy(Change::instantOf));
                copies = copies.stream()
                        .map(copy -> respelled(copy, key, spellings))
                        .toList();
            }
        }
        return DataFileSink.joined(List.of(added, copies));
    }

    /** Where the originals of an instant differ, a writer has already taken the text without an offset for UTC. */
    private static LoggedFile respelled(LoggedFile copy, String key, Map<String, List<String>> spellings) {
        List<String> texts =
                spellings.getOrDefault(instantOf(copy.partitionValues().getOrDefault(key, "")), List.of());
        return texts.isEmpty() || texts.stream().anyMatch(text -> text.endsWith("Z"))
                ? copy
                : copy.withPartitionValue(key, texts.getFirst());
    }

    private static String instantOf(String text) {
        return Value.parse("TIMESTAMP WITH TIME ZONE", text)
                .map(time -> time.asInstant().toString())
                .orElse(text);
    }

    List<LoggedFile> newFiles() {
        return DataFileSink.joined(List.of(added, removal.copies));
    }
}
