package io.akkord.table.internal.delta;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.api.internal.Surroundings;
import io.akkord.storage.Storage;
import io.akkord.table.internal.delta.files.LogListing;
import io.akkord.table.internal.delta.statistics.StructStatistics;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.TableException;
import io.delta.kernel.internal.actions.SingleAction;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalLong;

/** Writes classic checkpoints, and then expires the log. The kernel supplies their actions, and DuckDB turns these into Parquet. */
record CheckpointWriter(DeltaLog log, long version, TableAtVersion state, Workspace workspace) {
    private static final System.Logger LOG = System.getLogger("io.akkord.table.Tables");

    /** Bounds the delay of one commit. The next checkpoint goes on with the rest. */
    private static final int MAX_EXPIRED_FILES = 10_000;

    private static final int DEFAULT_INTERVAL = 10;
    private static final String QUOTED = "quotedStats";

    /** An interval that cannot be parsed must not fail a write, so it counts as the default. */
    static boolean isDue(TableAtVersion before, long version) {
        return version - before.checkpoint()
                >= before.definition()
                        .properties()
                        .path("delta.checkpointInterval")
                        .asInt(DEFAULT_INTERVAL);
    }

    /** A checkpoint only saves time, so a failure is logged and the next commit tries again. */
    static void writeAfter(DeltaWrite write, long version) {
        String step = "its checkpoint could not be written";
        try {
            OptionalLong actions;
            try (Workspace workspace = Workspace.open()) {
                actions = of(write, version, workspace).write();
            }
            step = "the expired part of its log could not be deleted";
            // A workspace checks at its end that what it has read is still there, so this one reads the new checkpoint.
            if (actions.isPresent()) {
                try (Workspace workspace = Workspace.open()) {
                    of(write, version, workspace).cleanUp(actions.getAsLong());
                }
            }
        } catch (IOException | SQLException | TableException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Version " + version + " of the Delta table " + write.location() + " is committed, but " + step
                            + ": " + e.getMessage());
        }
    }

    private static CheckpointWriter of(DeltaWrite write, long version, Workspace workspace) throws IOException {
        DeltaLog log = write.openLog();
        return new CheckpointWriter(log, version, new TableAtVersion(log, version, workspace), workspace);
    }

    private void cleanUp(long actions) throws IOException {
        long now = Surroundings.timestamp();
        LogCleanup cleanup = new LogCleanup(log, state, now);
        if (cleanup.isDue() && cleanup.run(MAX_EXPIRED_FILES)) {
            announce(actions, Long.toString(now));
        }
    }

    /** Returns the number of actions, or nothing if another writer has made this checkpoint. */
    private OptionalLong write() throws IOException, SQLException {
        TableDefinition table = state.definition();
        boolean hasStructs = table.hasStructStatistics();
        Path json = workspace.newFile(".json");
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(json))) {
            state.forEachAction(action -> out.println(inCheckpoint(action, hasStructs)));
            if (out.checkError()) {
                throw new IOException(json + " cannot be written");
            }
        }
        Path parquet = workspace.newFile(".parquet");
        DeltaSchema schema = new DeltaSchema("none");
        String columns = Sql.list(
                SingleAction.CHECKPOINT_SCHEMA.fields(),
                field -> Sql.name(field.getName()) + ": " + Sql.text(schema.sqlType(field.getDataType())));
        long actions = workspace.execute(
                ("COPY (SELECT * EXCLUDE (%1$s) REPLACE (%2$s AS \"add\") FROM read_json(%3$s, format = 'newline_delimited',"
                                + " columns = {%4$s, %1$s: 'VARCHAR'})) TO %5$s (FORMAT parquet, COMPRESSION snappy)")
                        .formatted(
                                QUOTED,
                                hasStructs ? addWithStructs(table) : "\"add\"",
                                Sql.text(json),
                                columns,
                                Sql.text(parquet)));
        String url = log.urlOf(LogListing.prefix(version) + ".checkpoint.parquet");
        if (!log.storage().createIfAbsent(url, Storage.Content.of(parquet))) {
            return OptionalLong.empty();
        }
        announce(
                actions,
                log.listing().lastCheckpoint().path("tags").path(LogCleanup.TAG).asText());
        return OptionalLong.of(actions);
    }

    private static String addWithStructs(TableDefinition table) {
        DeltaSchema schema = table.mapping();
        String keys = Sql.list(table.keyFields(), key -> {
            String text = "nullif(\"add\".partitionValues[" + Sql.text(schema.physicalName(key)) + "], '')";
            String type = schema.sqlType(key.getDataType());
            return Sql.name(schema.physicalName(key)) + " := "
                    + (type.equals("BLOB") ? "encode(" + text + ")" : Sql.cast(text, type));
        });
        return "CASE WHEN \"add\" IS NOT NULL THEN struct_update(\"add\", " + StructStatistics.FIELD + " := "
                + new StructStatistics(table.indexedColumns()).fromJson(QUOTED)
                + (keys.isEmpty() ? "" : ", partitionValues_parsed := struct_pack(" + keys + ")")
                + (table.hasOnlyStructStatistics() ? ", stats := NULL::VARCHAR" : "") + ") END";
    }

    /** @param cleanedAt when the log was last cleaned, or the empty string */
    private void announce(long actions, String cleanedAt) throws IOException {
        ObjectNode last =
                DeltaLog.JSON.createObjectNode().put("version", version).put("size", actions);
        if (!cleanedAt.isEmpty()) {
            last.putObject("tags").put(LogCleanup.TAG, cleanedAt);
        }
        log.storage()
                .write(
                        log.urlOf(LogListing.LAST_CHECKPOINT),
                        Storage.Content.of(DeltaLog.JSON.writeValueAsBytes(last)));
    }

    private JsonNode inCheckpoint(JsonNode action, boolean hasStructs) {
        if (hasStructs && action.path("add").hasNonNull("stats")) {
            ((ObjectNode) action)
                    .put(
                            QUOTED,
                            StructStatistics.quoted(
                                    action.path("add").path("stats").asText()));
        }
        for (String kind : List.of("add", "remove")) {
            if (action.path(kind) instanceof ObjectNode file) {
                file.put("path", log.spelled(file.path("path").asText())).put("dataChange", false);
            }
        }
        if (action.path("remove") instanceof ObjectNode tombstone) {
            // These members are optional, and deltalake cannot make its next checkpoint if a partition value here is
            // NULL.
            tombstone.put("extendedFileMetadata", false).remove(List.of("partitionValues", "size", "tags"));
        }
        return action;
    }
}
