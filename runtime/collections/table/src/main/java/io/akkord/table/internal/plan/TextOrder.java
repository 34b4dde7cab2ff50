package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.exchange.StoredTable;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.source.file.DriftedTypes;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Refuses a query that depends on the order of a column whose numbers are read as text, because 9
 * would silently be greater than 10. It follows such columns through the engine's plan until a cast or a function changes them.
 * Each is represented by the sentence that names its files.
 */
final class TextOrder {
    private static final Set<String> PASSING_FUNCTIONS = Set.of(
            "first",
            "last",
            "any_value",
            "arg_min",
            "arg_max",
            "mode",
            "lag",
            "lead",
            "first_value",
            "last_value",
            "nth_value",
            "list",
            "unnest",
            "list_extract",
            "array_extract",
            "struct_extract",
            "struct_extract_at",
            "trim");
    private static final Pattern ORDERING_FUNCTION =
            Pattern.compile("min|max|least|greatest|median|quantile.*|(list|array)_(reverse_)?sort|create_sort_key");
    private static final Pattern ORDERING_BY_LATER_ARGUMENT = Pattern.compile("arg_?m(in|ax).*|m(in|ax)_by");

    private final StandIns standIns;
    private final IdentityHashMap<StoredTable, Map<Integer, String>> ofStages = new IdentityHashMap<>();
    private final Map<String, Map<Integer, String>> ofCommonTables = new HashMap<>();
    private final Map<JsonNode, String> byColumn = new HashMap<>();
    private Map<Integer, String> ofResult = Map.of();

    TextOrder(StandIns standIns) {
        this.standIns = standIns;
    }

    /** @param tables those that the plan reads */
    void check(JsonNode plan, Stream<StoredTable> tables) {
        byColumn.clear();
        ofResult = tables.allMatch(table -> mixedIn(table).isEmpty()) ? Map.of() : walk(plan);
    }

    /** Notes that a stage passes on the columns of the plan that was checked last, as far as it keeps their names. */
    void passOn(List<Column> given, StoredTable stage) {
        List<String> names = Names.of(stage.facts().columns());
        Map<Integer, String> mixed = new TreeMap<>();
        ofResult.forEach(
                (place, why) -> mixed.put(names.indexOf(given.get(place).name()), why));
        mixed.remove(-1);
        ofStages.put(stage, mixed);
        ofResult = Map.of();
    }

    private Map<Integer, String> mixedIn(StoredTable table) {
        Map<Integer, String> mixed = new TreeMap<>(ofStages.getOrDefault(table, Map.of()));
        List<Column> columns = table.facts().columns();
        for (int i = 0; i < columns.size(); i++) {
            int place = i;
            DriftedTypes.numbersAsText(columns.get(i).name(), table.facts().guesses())
                    .filter(_ -> columns.get(place).type().contains("VARCHAR"))
                    .ifPresent(why -> mixed.put(place, why));
        }
        return mixed;
    }

    /** Returns the mixed columns of a query by their places. */
    private Map<Integer, String> walk(JsonNode query) {
        for (JsonNode entry : query.at("/cte_map/map")) {
            ofCommonTables.put(entry.path("key").asText(), walk(entry.at("/value/query_node")));
        }
        Map<Integer, String> mixed = new TreeMap<>();
        query.path("children").forEach(side -> mixed.putAll(walk(side)));
        walkTable(query.path("from_table"));
        Stream.of("select_list", "where_clause", "having", "qualify", "modifiers")
                .forEach(clause -> refuseOrder(query.path(clause)));
        for (int i = 0; i < query.path("select_list").size(); i++) {
            int place = i;
            originOf(query.path("select_list").get(i)).ifPresent(why -> mixed.put(place, why));
        }
        return mixed;
    }

    private void walkTable(JsonNode table) {
        if (Trees.type(table).equals("JOIN")) {
            walkTable(table.path("left"));
            walkTable(table.path("right"));
            refuseOrder(table.path("condition"));
            return;
        }
        Map<Integer, String> mixed = switch (Trees.type(table)) {
            case "SUBQUERY" -> walk(table.at("/subquery/node"));
            case "BASE_TABLE" ->
                ofCommonTables.getOrDefault(table.path("table_name").asText(), Map.of());
            default -> standIns.find(table.path("function")).map(this::mixedIn).orElse(Map.of());
        };
        mixed.forEach((place, why) -> byColumn.put(
                Trees.column(
                        table.path("alias").asText(),
                        table.path("column_name_alias").path(place).asText()),
                why));
    }

    private Optional<String> originOf(JsonNode value) {
        if (Trees.is(value, "COLUMN_REF")) {
            return Optional.ofNullable(byColumn.get(Trees.withoutAlias(value)));
        }
        List<JsonNode> passed = new ArrayList<>();
        if (PASSING_FUNCTIONS.contains(value.path("function_name").asText())) {
            operands(value).limit(1).forEach(passed::add);
        } else if (Trees.type(value).equals("OPERATOR_COALESCE")) {
            operands(value).forEach(passed::add);
        } else if (Trees.is(value, "COLLATE")
                || value.at("/type_expr/type_name").asText().equals("VARCHAR")) {
            passed.add(value.path("child"));
        } else if (Trees.is(value, "CASE")) {
            value.path("case_checks").forEach(check -> passed.add(check.path("then_expr")));
            passed.add(value.path("else_expr"));
        }
        return passed.stream().flatMap(each -> originOf(each).stream()).findFirst();
    }

    private void refuseOrder(JsonNode tree) {
        Optional<String> why =
                ordered(tree).flatMap(value -> originOf(value).stream()).findFirst();
        if (why.isPresent()) {
            throw new TableException("The " + why.get() + ", in which 9 is greater than 10. To sort or compare it, cast"
                    + " it in the query, as with TRY_CAST(... AS DOUBLE), or choose its type with the option types");
        }
        tree.forEach(this::refuseOrder);
    }

    /** Returns the values on whose order a node depends. */
    private static Stream<JsonNode> ordered(JsonNode node) {
        String function = node.path("function_name").asText();
        if (Trees.type(node).matches("COMPARE_(LESS|GREATER).*|COMPARE_(NOT_)?BETWEEN")) {
            return Stream.of(node.path("left"), node.path("right"), node.path("input"));
        }
        return Stream.concat(
                Trees.elements(node.path("orders")).map(order -> order.path("expression")),
                ORDERING_FUNCTION.matcher(function).matches()
                        ? operands(node)
                        : operands(node)
                                .skip(1)
                                .filter(any -> ORDERING_BY_LATER_ARGUMENT
                                        .matcher(function)
                                        .matches()));
    }

    private static Stream<JsonNode> operands(JsonNode call) {
        return Stream.concat(Trees.arguments(call).stream(), Trees.elements(call.path("children")));
    }
}
