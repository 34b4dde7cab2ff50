package io.akkord.table.internal.delta.statistics;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.value.SqlType;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts between the JSON of a file's statistics and the typed struct that a checkpoint may have for them.
 *
 * @param columns the result of {@link IndexedColumns}
 */
public record StructStatistics(SqlType columns) {
    /** The name of the struct within the action "add". */
    public static final String FIELD = "stats_parsed";

    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    public SqlType type() {
        List<String> names = new ArrayList<>(List.of("numRecords", "tightBounds"));
        List<SqlType> types = new ArrayList<>(List.of(SqlType.scalar("BIGINT"), SqlType.scalar("BOOLEAN")));
        if (!columns.names().isEmpty()) {
            names.addAll(List.of("minValues", "maxValues", "nullCount"));
            types.addAll(List.of(columns, columns, columns.withScalars(_ -> SqlType.scalar("BIGINT"))));
        }
        return SqlType.nested(SqlType.Kind.STRUCT, names, types);
    }

    /** Puts the numbers of statistics in quotes, because the engine would read a decimal as a double. */
    public static String quoted(String statistics) {
        try {
            return quoted(JSON.readTree(statistics)).toString();
        } catch (JsonProcessingException unusable) {
            return "{}";
        }
    }

    private static JsonNode quoted(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(member -> member.setValue(quoted(member.getValue())));
        }
        return node.isNumber() ? TextNode.valueOf(node.decimalValue().toPlainString()) : node;
    }

    /** Returns the SQL for the struct of {@linkplain #quoted quoted} statistics. A value that does not fit becomes NULL. */
    public String fromJson(String json) {
        return "json_transform(" + json + ", " + Sql.text(structureOf(type())) + ")";
    }

    private static JsonNode structureOf(SqlType type) {
        ObjectNode members = JSON.createObjectNode();
        for (int i = 0; i < type.names().size(); i++) {
            members.set(type.names().get(i), structureOf(type.child(i)));
        }
        return type.kind() == SqlType.Kind.STRUCT ? members : TextNode.valueOf(type.text());
    }

    /** Returns the SQL for an action "add" whose JSON is made of its struct, unless it has its own. */
    public String withJson(String add) {
        String exact = type().castScalars(
                        add + "." + FIELD, scalar -> scalar.text().startsWith("DECIMAL") ? SqlType.VARCHAR : scalar);
        return "CASE WHEN %1$s IS NOT NULL THEN struct_update(%1$s, stats := coalesce(%1$s.stats, to_json(%2$s)::VARCHAR), %3$s := NULL) END"
                .formatted(add, exact, FIELD);
    }
}
