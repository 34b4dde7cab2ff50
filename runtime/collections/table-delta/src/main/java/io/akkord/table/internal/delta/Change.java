package io.akkord.table.internal.delta;

import io.akkord.table.write.WriteOptions.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
        Removal removal) {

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

    List<LoggedFile> newFiles() {
        return DataFileSink.joined(List.of(added, removal.copies));
    }
}
