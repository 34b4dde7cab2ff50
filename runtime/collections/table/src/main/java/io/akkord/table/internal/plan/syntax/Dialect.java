package io.akkord.table.internal.plan.syntax;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks the engine about its SQL. What it cannot answer is {@link NotDistributable}. */
public final class Dialect {
    /** The engine limits the depth of a query, and each of its levels takes several of JSON. */
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .streamWriteConstraints(StreamWriteConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build());

    private static final Set<String> OPERATORS = Set.of("+", "-", "*", "/", "%", "||");
    private static final Set<String> CATALOG = Set.of("duckdb_tables", "duckdb_views", "duckdb_columns");
    private static final String SELECT = """
        {"statements": [{"node": {"type": "SELECT_NODE", "cte_map": {}, "from_table": {"type": "EMPTY"},
          "aggregate_handling": "STANDARD_HANDLING", "select_list": [%s]}}]}""";

    static final String FUNCTIONS = """
        SELECT DISTINCT if(function_type = 'aggregate', 'aggregate ', 'volatile ') || function_name FROM duckdb_functions()
        WHERE function_type = 'aggregate' OR stability = 'VOLATILE' AND function_name <> 'error' OR function_name = 'age'""";

    /** The engine's list of functions takes longer to make than most plans. */
    private static final Set<String> KINDS_AND_NAMES = new HashSet<>();

    private final Workspace workspace;

    public Dialect(Workspace workspace) {
        this.workspace = workspace;
    }

    /**
     * Returns the engine's own plan for a query as SQL: names resolved, casts written out, subqueries turned into joins.
     * It holds the value of {@code now()}, so it is never cached.
     */
    public String explain(String select) {
        return ask("EXPLAIN (SQL) " + select, 2).getFirst();
    }

    public JsonNode parse(String sql) {
        // Its printer cuts a text at the first, and the second may stand for bytes that were no text.
        NotDistributable.when(
                sql.contains("\0") || sql.contains("\uFFFD"), "a text with the character U+0000 or U+FFFD");
        try {
            JsonNode parsed = JSON.readTree(
                    askOnce("SELECT json_serialize_sql(?::VARCHAR)", 1, sql).getFirst());
            NotDistributable.when(
                    parsed.path("error").asBoolean(),
                    parsed.path("error_message").asText());
            JsonNode query = parsed.at("/statements/0/node");
            tidy(query);
            refuseCatalog(query);
            return query;
        } catch (JsonProcessingException e) {
            throw new NotDistributable("a plan that cannot be read");
        }
    }

    /** The engine's catalog knows none of Akkord's tables, so it would silently list nothing. */
    private static void refuseCatalog(JsonNode query) {
        if (Trees.contains(query, node -> CATALOG.contains(Trees.function(node)))) {
            throw new TableException(
                    "this part of DuckDB's catalog does not list Akkord's tables; in akkord sql or JDBC, use show tables, describe or information_schema");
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

    public String printQuery(JsonNode query) {
        return askOnce("SELECT json_deserialize_sql(?::JSON)", 1, "{\"statements\": [{\"node\": " + json(query) + "}]}")
                .getFirst();
    }

    public String print(List<JsonNode> expressions) {
        return askOnce(
                        "SELECT json_deserialize_sql(?::JSON)",
                        1,
                        SELECT.formatted(Sql.list(expressions, Dialect::json)))
                .getFirst()
                .substring("SELECT ".length());
    }

    private static String json(JsonNode tree) {
        try {
            return JSON.writeValueAsString(tree);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The types of the columns of a query. */
    public List<String> types(String select) {
        return askOnce("DESCRIBE " + select, 2);
    }

    public boolean isAggregate(JsonNode node) {
        return Trees.type(node).equals("GROUPING_FUNCTION") || calls("aggregate ", node);
    }

    public boolean isVolatile(JsonNode node) {
        return calls("volatile ", node);
    }

    private boolean calls(String kind, JsonNode node) {
        String name = Trees.function(node);
        if (name.isEmpty()) {
            return false;
        }
        synchronized (KINDS_AND_NAMES) {
            if (KINDS_AND_NAMES.isEmpty()) {
                KINDS_AND_NAMES.addAll(shippedFunctions().orElseGet(() -> ask(FUNCTIONS, 1)));
            }
            return KINDS_AND_NAMES.contains(kind + name);
        }
    }

    /** The answer to {@link #FUNCTIONS} is a resource for the version of the engine that Akkord is built with. */
    Optional<List<String>> shippedFunctions() {
        try (InputStream in = Dialect.class.getResourceAsStream("functions-" + workspace.version() + ".txt")) {
            return in == null
                    ? Optional.empty()
                    : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .toList());
        } catch (IOException leftToTheEngine) {
            return Optional.empty();
        }
    }

    private List<String> askOnce(String sql, int column, Object... parameters) {
        return workspace.cached(sql + Arrays.toString(parameters), () -> ask(sql, column, parameters));
    }

    private List<String> ask(String sql, int column, Object... parameters) {
        try {
            return workspace.query(sql, row -> row.getString(column), parameters);
        } catch (SQLException e) {
            throw new NotDistributable("a part that the engine cannot plan by itself: " + e.getMessage());
        }
    }
}
