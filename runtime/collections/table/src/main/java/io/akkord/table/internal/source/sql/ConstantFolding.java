package io.akkord.table.internal.source.sql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/** Replaces the arguments of a call that are constant expressions, such as {@code 'sales/' || 2024}, with their values. */
final class ConstantFolding {

    private static final Set<String> CONTAINERS = Set.of("list_value", "struct_pack");

    private final String called;
    private final List<Binding> settings;

    private ConstantFolding(String called, List<Binding> settings) {
        this.settings = settings;
        this.called = called;
    }

    /** Changes the tree of the call, so that {@link ReadCall} finds only literals. */
    static void foldArguments(JsonNode function, List<Binding> settings) throws IOException, SQLException {
        ConstantFolding folding =
                new ConstantFolding(function.path("function_name").asText(), settings);
        for (JsonNode argument : function.path("arguments")) {
            JsonNode value = argument.path("expression");
            folding.fold(
                    (ObjectNode) (value.path("type").asText().equals("COMPARE_EQUAL") ? value.path("right") : value));
        }
    }

    private void fold(ObjectNode expression) throws IOException, SQLException {
        if (CONTAINERS.contains(expression.path("function_name").asText())) {
            for (JsonNode element : expression.path("arguments")) {
                fold((ObjectNode) element.path("expression"));
            }
        } else if (!expression.has("literal") && !expression.has("column_names")) {
            JsonNode value = evaluate(expression);
            spell(value, expression.removeAll());
        }
    }

    /** The engine that plans reaches no file. */
    private JsonNode evaluate(JsonNode expression) throws IOException, SQLException {
        if (expression.findValuesAsText("class").contains("SUBQUERY")
                || expression.findValuesAsText("function_name").stream().anyMatch("getvariable"::equalsIgnoreCase)) {
            throw notConstant("a subquery or a placeholder has no value yet when files are looked for");
        }
        try (Workspace workspace = Workspace.forPlanning()) {
            for (Binding setting : settings) {
                setting.bind(workspace);
            }
            JsonNode query = FileFinder.JSON.readTree(workspace.text("SELECT json_serialize_sql('SELECT 1')"));
            ((ArrayNode) query.at("/statements/0/node/select_list")).set(0, expression);
            try {
                String select = workspace.text("SELECT json_deserialize_sql(?::JSON)", query.toString());
                List<String> values = workspace.query(
                        "SELECT to_json([#1])::VARCHAR FROM (" + select + ") LIMIT 2", row -> row.getString(1));
                if (values.size() != 1) {
                    throw notConstant("an expression returns several rows, or none");
                }
                return FileFinder.JSON.readTree(values.getFirst()).path(0);
            } catch (SQLException e) {
                throw notConstant(
                        String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
            }
        }
    }

    private void spell(JsonNode value, ObjectNode expression) {
        if (value.isNull()) {
            throw notConstant("an expression returns NULL");
        }
        if (value.isValueNode()) {
            expression.putObject("literal").put("text", value.asText());
            return;
        }
        ArrayNode arguments = expression
                .put("function_name", value.isArray() ? "list_value" : "struct_pack")
                .putArray("arguments");
        Iterator<String> names = value.fieldNames();
        for (JsonNode element : value) {
            spell(
                    element,
                    arguments
                            .addObject()
                            .put("name", names.hasNext() ? names.next() : "")
                            .putObject("expression"));
        }
    }

    private TableException notConstant(String why) {
        return new TableException("The arguments of " + called + " must be literals or constant expressions: " + why);
    }
}
