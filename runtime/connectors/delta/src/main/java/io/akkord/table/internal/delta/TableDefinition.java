package io.akkord.table.internal.delta;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.table.internal.delta.statistics.IndexedColumns;
import io.akkord.table.internal.source.parquet.TableField;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import io.delta.kernel.defaults.internal.json.JsonUtils;
import io.delta.kernel.internal.SnapshotImpl;
import io.delta.kernel.internal.types.DataTypeJsonSerDe;
import io.delta.kernel.types.StructField;
import io.delta.kernel.types.StructType;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * All that describes a table apart from its files. The metadata stays JSON, so that a change keeps what Akkord does not interpret.
 *
 * @param metadata the body of the log's action "metaData"
 */
public record TableDefinition(Protocol protocol, String metadata) {

    /** The features are sorted. They count only from the reader version 3 and the writer version 7. */
    public record Protocol(int reader, int writer, List<String> readerFeatures, List<String> writerFeatures) {
        static final int READER_WITH_FEATURES = 3;
        static final int WRITER_WITH_FEATURES = 7;

        static Protocol of(int reader, int writer, Collection<String> ofReader, Collection<String> ofWriter) {
            return new Protocol(
                    reader, writer, List.copyOf(new TreeSet<>(ofReader)), List.copyOf(new TreeSet<>(ofWriter)));
        }

        ObjectNode action() {
            ObjectNode action = DeltaLog.JSON.createObjectNode();
            ObjectNode body =
                    action.putObject("protocol").put("minReaderVersion", reader).put("minWriterVersion", writer);
            if (reader >= READER_WITH_FEATURES) {
                readerFeatures.forEach(body.putArray("readerFeatures")::add);
            }
            if (writer >= WRITER_WITH_FEATURES) {
                writerFeatures.forEach(body.putArray("writerFeatures")::add);
            }
            return action;
        }
    }

    static TableDefinition of(SnapshotImpl snapshot) {
        var protocol = snapshot.getProtocol();
        return new TableDefinition(
                Protocol.of(
                        protocol.getMinReaderVersion(),
                        protocol.getMinWriterVersion(),
                        protocol.getReaderFeatures(),
                        protocol.getWriterFeatures()),
                JsonUtils.rowToJson(snapshot.getMetadata().toRow()));
    }

    static ObjectNode parse(String json) {
        try {
            return (ObjectNode) DeltaLog.JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Unlike {@code equals}, this ignores the order of members, which a checkpoint may change. */
    boolean isSameAs(TableDefinition other) {
        return protocol.equals(other.protocol) && parse(metadata).equals(parse(other.metadata));
    }

    ObjectNode metadataAction() {
        return DeltaLog.JSON.createObjectNode().set("metaData", parse(metadata));
    }

    ObjectNode schemaJson() {
        return parse(parse(metadata).path("schemaString").asText());
    }

    StructType schema() {
        return DataTypeJsonSerDe.deserializeStructType(
                parse(metadata).path("schemaString").asText());
    }

    List<Column> columns() {
        return mapping().fields(schema()).stream().map(TableField::column).toList();
    }

    List<String> partitionColumns() {
        List<String> names = new ArrayList<>();
        parse(metadata).path("partitionColumns").forEach(name -> names.add(name.asText()));
        return names;
    }

    JsonNode properties() {
        return parse(metadata).path("configuration");
    }

    boolean isEnabled(String property) {
        return Boolean.parseBoolean(properties().path(property).asText());
    }

    /** The columns that data files hold. */
    List<StructField> storedFields() {
        List<String> keys = partitionColumns();
        return schema().fields().stream()
                .filter(field -> Names.indexOf(field.getName(), keys) < 0)
                .toList();
    }

    List<StructField> keyFields() {
        StructType struct = schema();
        return partitionColumns().stream()
                .map(key -> struct.at(Names.indexOf(key, struct.fieldNames())))
                .toList();
    }

    /** The columns and struct fields that get statistics, by their names in the files. */
    SqlType indexedColumns() {
        DeltaSchema mapping = mapping();
        return new IndexedColumns(properties(), mapping::physicalName, mapping::sqlType).of(storedFields());
    }

    /** Spark writes the structs unless it is told not to, so a table that turns off only the JSON has them. */
    boolean hasStructStatistics() {
        return isEnabled("delta.checkpoint.writeStatsAsStruct") || hasOnlyStructStatistics();
    }

    boolean hasOnlyStructStatistics() {
        return isDisabled("delta.checkpoint.writeStatsAsJson") && !isDisabled("delta.checkpoint.writeStatsAsStruct");
    }

    private boolean isDisabled(String property) {
        return properties().path(property).asText().equalsIgnoreCase("false");
    }

    DeltaSchema mapping() {
        return new DeltaSchema(properties().path("delta.columnMapping.mode").asText("none"));
    }
}
