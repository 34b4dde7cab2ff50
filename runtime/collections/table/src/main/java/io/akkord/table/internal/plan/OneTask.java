package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.StoredTable;
import io.akkord.table.internal.plan.exchange.Verbatim;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.plan.syntax.Scope;
import io.akkord.table.internal.plan.syntax.Trees;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Plans a part of a query that cannot be spread. One task runs it as the engine wrote it, except that its tables and its independent
 * subqueries are planned as usual and become inputs.
 */
final class OneTask {
    private final QueryWalk walk;
    private final List<Verbatim.Named> inputs = new ArrayList<>();
    private final Set<String> localTables = new HashSet<>();
    private final Set<JsonNode> namedColumns = new HashSet<>();
    private boolean needsAllColumns;

    OneTask(QueryWalk walk) {
        this.walk = walk;
    }

    /** Returns the stored rows of the task, which is the last stage so far. */
    Fragment plan(JsonNode query) {
        localTables.addAll(definedTables(query));
        NotDistributable.when(
                localTables.stream().anyMatch(walk.commonTables()::containsKey), "a name that hides another");
        namedColumns.addAll(Trees.columns(List.of(query)));
        needsAllColumns =
                Trees.contains(query, node -> Trees.is(node, "STAR") || Trees.is(node, "POSITIONAL_REFERENCE"))
                        || namedColumns.stream()
                                .anyMatch(column -> column.path("column_names").size() != 2);
        String select = new Scope(walk.dialect()).query(withInputs(query, false));
        return new Verbatim(walk.stages().fields()).asStage(select, inputs, walk.stages());
    }

    /** @param repeats whether the tree is evaluated in each round of a recursion */
    private JsonNode withInputs(JsonNode tree, boolean repeats) {
        Optional<StoredTable> stored = walk.storedTable(tree);
        if (stored.isPresent()) {
            return scan(tree, stored.get());
        }
        JsonNode subquery = tree.at("/subquery/node");
        if (!tree.path("column_name_alias").isEmpty() && subquery.isObject() && isIndependent(subquery, repeats)) {
            return input(tree, walk.inOrder(subquery), walk.columnNames(tree));
        }
        return Trees.mapChildren(tree, child -> withInputs(child, repeats || Fallbacks.isRecursion(tree)));
    }

    private JsonNode scan(JsonNode table, StoredTable stored) {
        List<String> names = walk.columnNames(table);
        NotDistributable.when(names.size() < stored.facts().columns().size(), "columns without names");
        List<Integer> read = IntStream.range(0, stored.facts().columns().size())
                .filter(i -> needsAllColumns
                        || namedColumns.contains(
                                Trees.column(table.path("alias").asText(), names.get(i))))
                .boxed()
                .toList();
        List<Integer> columns = read.isEmpty() ? List.of(0) : read;
        walk.scans().add(stored.origin(), Map.of());
        return input(
                table,
                walk.stages().scan(stored, columns),
                columns.stream().map(names::get).toList());
    }

    private JsonNode input(JsonNode table, Fragment rows, List<String> names) {
        String name = walk.stages().fields().fresh("table").name();
        inputs.add(new Verbatim.Named(name, names, rows));
        String alias = table.path("alias").asText();
        ObjectNode reference = JsonNodeFactory.instance
                .objectNode()
                .put("type", "BASE_TABLE")
                .put("alias", alias.isEmpty() ? table.path("table_name").asText() : alias)
                .put("table_name", name);
        reference.putObject("qualified_name").putArray("path").add(name);
        return reference.set("sample", table.get("sample"));
    }

    /** Whether a subquery reads stored rows or needs the planner, and names no table or column of the query around it. */
    private boolean isIndependent(JsonNode query, boolean repeats) {
        Set<String> outerTables = new HashSet<>(localTables);
        outerTables.removeAll(definedTables(query));
        Set<String> aliases = new HashSet<>(query.findValuesAsText("alias"));
        return Trees.contains(
                        query, node -> walk.storedTable(node).isPresent() || (!repeats && OrderUse.needsPlanner(node)))
                && query.findValuesAsText("table_name").stream().noneMatch(outerTables::contains)
                && query.findValues("column_names").stream()
                        .allMatch(path -> path.size() == 1
                                || aliases.contains(path.path(0).asText()))
                && walk.fallbacks().mayStore(query)
                && !(repeats
                        && Trees.contains(query, node -> walk.dialect().isVolatile(node) || node.hasNonNull("sample")));
    }

    private static Set<String> definedTables(JsonNode query) {
        return new HashSet<>(query.findValuesAsText("key"));
    }
}
