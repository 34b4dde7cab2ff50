package io.akkord.table.internal.delta;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.storage.Storage;
import io.akkord.table.engine.Sql;
import io.akkord.table.engine.Workspace;
import io.akkord.table.schema.TableException;
import io.delta.kernel.internal.TableConfig;
import io.delta.kernel.internal.actions.SingleAction;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** Writes classic checkpoints. The kernel supplies their actions, and DuckDB turns these into Parquet. */
final class CheckpointWriter {
    private static final System.Logger LOG = System.getLogger("io.akkord.table.Tables");

    private CheckpointWriter() {}

    /** A checkpoint only saves time, so a failure is logged and the next commit tries again. */
    static void writeIfDue(TableAtVersion before, long version, DeltaWrite write) {
        try {
            // A table that wants its statistics in another form gets its checkpoints from the writer that has set this.
            boolean isClassic = !before.definition().isEnabled("delta.checkpoint.writeStatsAsStruct")
                    && before.setting(TableConfig.CHECKPOINT_WRITE_STATS_AS_JSON);
            if (isClassic && version - before.checkpoint() >= before.setting(TableConfig.CHECKPOINT_INTERVAL)) {
                write(write.openLog(), version);
            }
        } catch (IOException | SQLException | TableException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Version " + version + " of the Delta table " + write.location()
                            + " is committed, but its checkpoint could not be written: " + e.getMessage());
        }
    }

    private static void write(DeltaLog log, long version) throws IOException, SQLException {
        try (Workspace workspace = Workspace.open()) {
            Path json = workspace.newFile(".json");
            try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(json))) {
                new TableAtVersion(log, version, workspace)
                        .forEachAction(action -> out.println(inCheckpoint(action, log)));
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
                    "COPY (FROM read_json(%s, format = 'newline_delimited', columns = {%s})) TO %s (FORMAT parquet, COMPRESSION snappy)"
                            .formatted(Sql.text(json), columns, Sql.text(parquet)));
            if (log.storage()
                    .createIfAbsent(
                            log.urlOf(DeltaLog.prefix(version) + ".checkpoint.parquet"), Storage.Content.of(parquet))) {
                ObjectNode last =
                        DeltaLog.JSON.createObjectNode().put("version", version).put("size", actions);
                log.storage()
                        .write(
                                log.urlOf("_last_checkpoint"),
                                Storage.Content.of(DeltaLog.JSON.writeValueAsBytes(last)));
            }
        }
    }

    private static JsonNode inCheckpoint(JsonNode action, DeltaLog log) {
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
