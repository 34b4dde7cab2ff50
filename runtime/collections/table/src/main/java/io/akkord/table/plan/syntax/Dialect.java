package io.akkord.table.plan.syntax;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.table.engine.Sql;
import io.akkord.table.engine.Workspace;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Asks the engine about its SQL. What it cannot answer is {@link NotDistributable}. */
public final class Dialect {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> OPERATORS = Set.of("+", "-", "*", "/", "%", "||");
    private static final String SELECT =
            """
        {"statements": [{"node": {"type": "SELECT_NODE", "cte_map": {}, "from_table": {"type": "EMPTY"},
          "aggregate_handling": "STANDARD_HANDLING", "select_list": [%s]}}]}""";

    /** Names of functions by a condition on the engine's list of them, which takes longer to make than most plans. */
    private static final Map<String, Set<String>> FUNCTIONS = new ConcurrentHashMap<>();

    private final Workspace workspace;

    public Dialect(Workspace workspace) {
        this.workspace = workspace;
    }

    /** The tree of the engine's own plan for a query: names resolved, casts written out, subqueries turned into joins. */
    public JsonNode plan(String select) {
        String sql = ask("EXPLAIN (SQL) " + select, 2).get(0);
        // Its printer cuts a text at the first, and the second may stand for bytes that were no text.
        NotDistributable.when(
                sql.contains("\0") || sql.contains("\uFFFD"), "a text with the character U+0000 or U+FFFD");
        try {
            JsonNode parsed = JSON.readTree(
                    ask("SELECT json_serialize_sql(?::VARCHAR)", 1, sql).get(0));
            NotDistributable.when(
                    parsed.path("error").asBoolean(),
                    parsed.path("error_message").asText());
            JsonNode query = parsed.at("/statements/0/node");
            tidy(query);
            return query;
        } catch (JsonProcessingException e) {
            throw new NotDistributable("too many levels");
        }
    }

    /** Makes equal expressions equal trees, and calls as people write them. */
    private static void tidy(JsonNode tree) {
        if (tree instanceof ObjectNode node) {
            node.remove(List.of("query_location", "query_location_length"));
            if (node.has("function_name") && node.path("catalog").asText().equals("system")) {
                node.remove(List.of("catalog", "schema"));
                node.putObject("qualified_name").putArray("path").add(node.get("function_name"));
            }
            if (OPERATORS.contains(Trees.function(node))
                    && node.path("arguments").size() == 2) {
                node.put("is_operator", true);
            }
        }
        tree.forEach(Dialect::tidy);
    }

    /** @param text empty for NULL */
    public record Constant(String type, Optional<String> text) {}

    /** Evaluates expressions of one type that read no column. */
    public List<Constant> evaluate(List<JsonNode> expressions) {
        return evaluate(print(expressions));
    }

    /** @param expressions separated by commas */
    public List<Constant> evaluate(String expressions) {
        try {
            return workspace.query(
                    "SELECT typeof(v), v::VARCHAR FROM unnest([" + expressions + "]) t(v)",
                    row -> new Constant(row.getString(1), Optional.ofNullable(row.getString(2))));
        } catch (SQLException e) {
            throw new NotDistributable("a constant that cannot be evaluated: " + e.getMessage());
        }
    }

    String print(List<JsonNode> expressions) {
        return ask(
                        "SELECT json_deserialize_sql(?::JSON)",
                        1,
                        SELECT.formatted(Sql.list(expressions, JsonNode::toString)))
                .get(0)
                .substring("SELECT ".length());
    }

    /** The types of the columns of a query. */
    public List<String> types(String select) {
        return ask("DESCRIBE " + select, 2);
    }

    public boolean isAggregate(JsonNode node) {
        return Trees.type(node).equals("GROUPING_FUNCTION")
                || functions("function_type = 'aggregate'").contains(Trees.function(node));
    }

    public boolean isVolatile(JsonNode node) {
        return functions("stability = 'VOLATILE' AND function_name <> 'error' OR function_name = 'age'")
                .contains(Trees.function(node));
    }

    private Set<String> functions(String condition) {
        return FUNCTIONS.computeIfAbsent(
                condition,
                any -> Set.copyOf(ask("SELECT function_name FROM duckdb_functions() WHERE " + condition, 1)));
    }

    private List<String> ask(String sql, int column, Object... parameters) {
        try {
            return workspace.query(sql, row -> row.getString(column), parameters);
        } catch (SQLException e) {
            throw new NotDistributable("a part that the engine cannot plan by itself: " + e.getMessage());
        }
    }
}
