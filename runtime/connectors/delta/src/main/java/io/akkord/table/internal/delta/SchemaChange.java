package io.akkord.table.internal.delta;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.internal.write.WriteOptions;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Works out the definition that a table has after a write. It depends only on its arguments, so a replay gets the same. */
final class SchemaChange {
    private static final String MAX_ID = "delta.columnMapping.maxColumnId";

    private final DeltaWrite write;
    private final WriteOptions options;
    private final Optional<TableDefinition> former;
    private final boolean startsAfresh;
    private long lastId;

    SchemaChange(DeltaWrite write, Optional<TableDefinition> former, WriteOptions options) {
        this.write = write;
        this.options = options;
        this.former = former;
        this.startsAfresh = former.isEmpty() || options.mode() == WriteOptions.Mode.OVERWRITE_SCHEMA;
        this.lastId =
                former.map(table -> table.properties().path(MAX_ID).asLong()).orElse(0L);
    }

    List<String> partitionColumns() {
        List<String> given = options.partitionColumns();
        if (startsAfresh) {
            return given;
        }
        List<String> own = former.orElseThrow().partitionColumns();
        if (!given.isEmpty() && !String.join("\n", given).equalsIgnoreCase(String.join("\n", own))) {
            throw new TableException("The Delta table " + write.location() + " is "
                    + (own.isEmpty() ? "not partitioned" : "partitioned by " + own) + ", and not by " + given
                    + "; leave out partitionBy, or replace the table with overwriteSchema()");
        }
        return own;
    }

    TableDefinition definitionFor(List<Column> columns) {
        List<String> names = Names.of(columns);
        List<String> keys = partitionColumns().stream()
                .filter(key -> startsAfresh)
                .map(key -> names.get(Names.require(key, names, "the table of new rows")))
                .toList();
        ObjectNode schema = startsAfresh ? struct() : former.orElseThrow().schemaJson();
        extend(schema, RowCast.structOf(columns), "");
        if (!startsAfresh && schema.equals(former.orElseThrow().schemaJson())) {
            return former.orElseThrow();
        }
        ObjectNode metadata =
                former.map(table -> TableDefinition.parse(table.metadata())).orElseGet(this::newMetadata);
        metadata.put("schemaString", schema.toString());
        if (startsAfresh) {
            if (keys.size() == names.size()) {
                throw new TableException("no column is left for the files after partitioning by " + keys
                        + "; partition by fewer columns");
            }
            keys.forEach(metadata.putArray("partitionColumns")::add);
        }
        if (isMapped()) {
            metadata.withObjectProperty("configuration").put(MAX_ID, Long.toString(lastId));
        }
        return new TableDefinition(
                WriterFeatures.protocolFor(former.map(TableDefinition::protocol), schema), metadata.toString());
    }

    private ObjectNode newMetadata() {
        ObjectNode metadata = DeltaLog.JSON.createObjectNode().put("id", derivedId("table " + write.version()));
        metadata.putObject("format").put("provider", "parquet").putObject("options");
        metadata.putObject("configuration");
        return metadata.put("createdTime", write.time());
    }

    private boolean isMapped() {
        return former.filter(table -> table.mapping().isMapped()).isPresent();
    }

    private String derivedId(String purpose) {
        return UUID.nameUUIDFromBytes((write.id() + " " + purpose).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Adds the fields that a type lacks. Values of another kind are left to the cast, which accepts only NULL for them. */
    private void extend(JsonNode type, SqlType values, String path) {
        String kind = type.path("type").asText();
        if (kind.equals("struct") && values.kind() == SqlType.Kind.STRUCT) {
            extendStruct((ArrayNode) type.path("fields"), values, path.isEmpty() ? "" : path + ".");
        } else if (kind.equals("array") && values.kind() == SqlType.Kind.LIST) {
            extend(type.path("elementType"), values.child(0), path);
        } else if (kind.equals("map") && values.kind() == SqlType.Kind.MAP) {
            extend(type.path("keyType"), values.child(0), path);
            extend(type.path("valueType"), values.child(1), path);
        }
    }

    private void extendStruct(ArrayNode fields, SqlType values, String prefix) {
        List<String> known = new ArrayList<>();
        fields.forEach(field -> known.add(field.path("name").asText()));
        for (int i = 0; i < values.names().size(); i++) {
            String name = values.names().get(i);
            int position = Names.indexOf(name, known);
            if (position >= 0) {
                extend(fields.get(position).path("type"), values.child(i), prefix + name);
            } else if (startsAfresh || options.addsColumns()) {
                fields.add(newField(name, values.child(i), prefix + name));
            } else {
                throw new TableException(
                        "The Delta table " + write.location() + " has no column " + prefix + name
                                + "; it has "
                                + known.stream().map(prefix::concat).toList()
                                + ". Rename or drop the column, or add it with mergeSchema() or, in SQL, WITH SCHEMA EVOLUTION");
            }
        }
    }

    private ObjectNode newField(String name, SqlType values, String path) {
        ObjectNode field = DeltaLog.JSON.createObjectNode().put("name", name);
        field.set("type", newType(values, path));
        ObjectNode metadata = field.put("nullable", true).putObject("metadata");
        if (isMapped()) {
            metadata.put(DeltaSchema.ID, ++lastId)
                    .put(DeltaSchema.PHYSICAL_NAME, "col-" + derivedId("column " + lastId));
        }
        return field;
    }

    private JsonNode newType(SqlType values, String path) {
        ObjectNode type = DeltaLog.JSON.createObjectNode();
        switch (values.kind()) {
            case LIST ->
                type.put("type", "array")
                        .<ObjectNode>set("elementType", newType(values.child(0), path))
                        .put("containsNull", true);
            case MAP ->
                type.put("type", "map")
                        .<ObjectNode>set("keyType", newType(values.child(0), path))
                        .<ObjectNode>set("valueType", newType(values.child(1), path))
                        .put("valueContainsNull", true);
            case STRUCT -> extend(type.setAll(struct()), values, path);
            case SCALAR, TUPLE -> {
                return TextNode.valueOf(DeltaSchema.scalarFor(values.toString())
                        .orElseThrow(() -> new TableException("The column " + path + " has the type " + values
                                + ", which Delta Lake lacks; cast it to the type that the table is to have")));
            }
        }
        return type;
    }

    private static ObjectNode struct() {
        ObjectNode struct = DeltaLog.JSON.createObjectNode().put("type", "struct");
        struct.putArray("fields");
        return struct;
    }
}
