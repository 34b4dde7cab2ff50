package io.akkord.table.internal.delta;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.table.format.DeltaCommit;
import io.akkord.table.internal.lake.SeekableFile;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What writers need to know about a commit in the log.
 *
 * @param info its action {@code commitInfo}
 * @param added the paths of its new files
 * @param removals its actions {@code remove}
 * @param changeFiles the paths of its files for the change data feed
 */
record LoggedCommit(
        long version,
        JsonNode info,
        List<String> added,
        List<JsonNode> removals,
        List<String> changeFiles,
        boolean changesData) {
    static final String VACUUM = "VACUUM START";

    /** Marks a write that has replaced all rows, or whose rows were computed from the table. */
    static final String ALL_ROWS = "concernsAllRows";

    /** Returns the commits after a version, in their order. */
    static List<LoggedCommit> after(long version, DeltaLog log) throws IOException {
        List<Map.Entry<Long, StoredFile>> files = new ArrayList<>();
        for (long next = version + 1, last = log.latest(); next <= last; next++) {
            files.add(Map.entry(next, log.commitFile(next)));
        }
        return Concurrently.map(files, file -> read(file.getKey(), file.getValue(), log));
    }

    static LoggedCommit read(long version, StoredFile file, DeltaLog log) throws IOException {
        JsonNode info = MissingNode.getInstance();
        List<String> added = new ArrayList<>();
        List<JsonNode> removals = new ArrayList<>();
        List<String> changeFiles = new ArrayList<>();
        boolean changesData = false;
        try (MappingIterator<JsonNode> actions =
                DeltaLog.actionsIn(new SeekableFile(log.storage(), file, new byte[0]))) {
            while (actions.hasNextValue()) {
                JsonNode action = actions.nextValue();
                JsonNode change = action.path(action.hasNonNull("add") ? "add" : "remove");
                changesData |= change.isObject() && change.path("dataChange").asBoolean(true);
                if (action.hasNonNull("commitInfo")) {
                    info = action.path("commitInfo");
                } else if (action.hasNonNull("add")) {
                    added.add(LogActions.escaped(change.path("path").asText()));
                } else if (change.isObject()) {
                    removals.add(((ObjectNode) change).retain("path", "deletionTimestamp", "deletionVector"));
                } else if (action.hasNonNull("cdc")) {
                    changeFiles.add(
                            LogActions.escaped(action.path("cdc").path("path").asText()));
                }
            }
        }
        return new LoggedCommit(version, info, added, removals, changeFiles, changesData);
    }

    /** Returns the action {@code commitInfo} for the next version. Its time is later than that of the last, whatever the clocks say. */
    static ObjectNode newInfo(DeltaLog log, TableDefinition table, String operation, long now) throws IOException {
        long last = log.latest() < 0
                ? 0
                : log.timeOf(log.latest()).map(Instant::toEpochMilli).orElse(0L);
        ObjectNode info = DeltaLog.JSON.createObjectNode();
        if (table.isEnabled("delta.enableInCommitTimestamps")) {
            info.put("inCommitTimestamp", Math.max(now, last + 1));
        }
        return info.put("timestamp", Math.max(now, last + 1))
                .put("operation", operation)
                .put("engineInfo", "Akkord");
    }

    static ObjectNode action(ObjectNode info) {
        return DeltaLog.JSON.createObjectNode().set("commitInfo", info);
    }

    static void putResult(ObjectNode info, String id, DeltaCommit result) {
        info.put("txnId", id)
                .putObject("operationMetrics")
                .put("numOutputRows", Long.toString(result.rowsWritten()))
                .put("numDeletedRows", Long.toString(result.rowsRemoved()))
                .put("numAddedFiles", Integer.toString(result.filesAdded()))
                .put("numRemovedFiles", Integer.toString(result.filesRemoved()));
    }

    /** Returns the result of the write with an ID, if this is its commit. */
    Optional<DeltaCommit> resultOf(String id) {
        JsonNode metrics = info.path("operationMetrics");
        return Optional.of(new DeltaCommit(
                        version,
                        metrics.path("numOutputRows").asLong(),
                        metrics.path("numDeletedRows").asLong(),
                        added.size(),
                        removals.size()))
                .filter(any -> info.path("txnId").asText().equals(id));
    }

    boolean concernsAllRows() {
        return info.path("operationParameters").path(ALL_ROWS).asBoolean();
    }

    /** Whether this announces a vacuum that may delete the uncommitted files of a write which began at a time. */
    boolean vacuumsWritesOf(long time) {
        JsonNode given = info.path("operationParameters");
        long retention = given.path("specifiedRetentionMillis")
                .asLong(given.path("defaultRetentionMillis").asLong(0));
        return info.path("operation").asText().equals(VACUUM)
                && time <= info.path("timestamp").asLong(Long.MAX_VALUE) - retention;
    }
}
