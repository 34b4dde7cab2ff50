package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.plan.exchange.StoredTable;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.DriftedTypes;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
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
            "cast_to_type",
            "trim");
    private static final Pattern EXTRACTING_FUNCTION = Pattern.compile("(list|array|struct)_extract(_at)?");
    private static final Pattern ORDERING_FUNCTION =
            Pattern.compile("min|max|least|greatest|median|quantile.*|(list|array)_(reverse_)?sort|create_sort_key");
    private static final Pattern ORDERING_BY_LATER_ARGUMENT = Pattern.compile("arg_?m(in|ax).*|m(in|ax)_by");

    /**
     * A value that is or contains such text. A list is the same as its elements.
     *
     * @param why the sentence that names its files
     * @param fields those of a struct that have such text, by their names and by their positions; empty if all may have
     */
    private record Mixed(String why, Map<String, Mixed> fields) {
        static Optional<Mixed> of(List<String> path, SqlType type, List<String> guesses) {
            Optional<String> whole = DriftedTypes.numbersAsText(path, guesses);
            if (whole.isPresent() || type.kind() == SqlType.Kind.SCALAR) {
                return whole.filter(_ -> type.toString().contains("VARCHAR")).map(why -> new Mixed(why, Map.of()));
            }
            if (type.kind() == SqlType.Kind.LIST) {
                return of(path, type.child(0), guesses);
            }
            Map<String, Mixed> fields = new LinkedHashMap<>();
            for (int i = 0; i < type.names().size(); i++) {
                String name = type.names().get(i);
                String position = position(i + 1);
                of(Stream.concat(path.stream(), Stream.of(name)).toList(), type.child(i), guesses)
                        .ifPresent(field -> {
                            fields.put(ColumnNames.key(name), field);
                            fields.put(position, field);
                        });
            }
            return fields.values().stream().findFirst().map(first -> new Mixed(first.why, fields));
        }

        /** No name of a field has this character. */
        private static String position(Object number) {
            return "\0" + number;
        }

        /** Returns the field or element that a call extracts, if that has such text. */
        Optional<Mixed> extractedBy(JsonNode call) {
            String argument = Trees.constant(operands(call).toList().getLast()).orElse("0");
            if (Trees.function(call).equals("struct_extract_at")) {
                return field(position(argument));
            }
            boolean isIndex = !Trees.function(call).equals("struct_extract") && argument.matches("-?\\d+");
            return isIndex ? Optional.of(this) : field(ColumnNames.key(argument));
        }

        private Optional<Mixed> field(String key) {
            return Optional.ofNullable(fields.isEmpty() ? this : fields.get(key));
        }
    }

    private final StandIns standIns;
    private final IdentityHashMap<StoredTable, Map<Integer, Mixed>> ofStages = new IdentityHashMap<>();
    private final Map<String, Map<Integer, Mixed>> ofCommonTables = new HashMap<>();
    private final Map<JsonNode, Mixed> byColumn = new HashMap<>();
    private Map<Integer, Mixed> ofResult = Map.of();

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
        Map<Integer, Mixed> mixed = new TreeMap<>();
        ofResult.forEach(
                (place, why) -> mixed.put(names.indexOf(given.get(place).name()), why));
        mixed.remove(-1);
        ofStages.put(stage, mixed);
        ofResult = Map.of();
    }

    private Map<Integer, Mixed> mixedIn(StoredTable table) {
        Map<Integer, Mixed> mixed = new TreeMap<>(ofStages.getOrDefault(table, Map.of()));
        List<Column> columns = table.facts().columns();
        List<String> guesses = table.facts().guesses().stream()
                .filter(guess -> guess.contains(DriftedTypes.NUMBERS_AS_TEXT))
                .toList();
        for (int i = 0; i < columns.size() && !guesses.isEmpty(); i++) {
            int place = i;
            Mixed.of(
                            List.of(columns.get(i).name()),
                            SqlType.parse(columns.get(i).type()),
                            guesses)
                    .ifPresent(why -> mixed.put(place, why));
        }
        return mixed;
    }

    /** Returns the mixed columns of a query by their places. */
    private Map<Integer, Mixed> walk(JsonNode query) {
        for (JsonNode entry : query.at("/cte_map/map")) {
            ofCommonTables.put(entry.path("key").asText(), walk(entry.at("/value/query_node")));
        }
        Map<Integer, Mixed> mixed = new TreeMap<>();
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
        Map<Integer, Mixed> mixed = switch (Trees.type(table)) {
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

    private Optional<Mixed> originOf(JsonNode value) {
        if (Trees.is(value, "COLUMN_REF")) {
            return Optional.ofNullable(byColumn.get(Trees.withoutAlias(value)));
        }
        if (EXTRACTING_FUNCTION.matcher(Trees.function(value)).matches()
                || Trees.type(value).equals("ARRAY_EXTRACT")) {
            return originOf(operands(value).toList().getFirst()).flatMap(whole -> whole.extractedBy(value));
        }
        List<JsonNode> passed = new ArrayList<>();
        if (PASSING_FUNCTIONS.contains(value.path("function_name").asText())) {
            operands(value).limit(1).forEach(passed::add);
        } else if (Trees.type(value).equals("OPERATOR_COALESCE")) {
            operands(value).forEach(passed::add);
        } else if (Trees.is(value, "COLLATE")
                || value.path("type_expr").findValuesAsText("type_name").contains("VARCHAR")) {
            passed.add(value.path("child"));
        } else if (Trees.is(value, "CASE")) {
            value.path("case_checks").forEach(check -> passed.add(check.path("then_expr")));
            passed.add(value.path("else_expr"));
        }
        return passed.stream().flatMap(each -> originOf(each).stream()).findFirst();
    }

    private void refuseOrder(JsonNode tree) {
        Optional<Mixed> mixed =
                ordered(tree).flatMap(value -> originOf(value).stream()).findFirst();
        if (mixed.isPresent()) {
            throw new TableException(
                    "The " + mixed.get().why() + ", in which 9 is greater than 10. To sort or compare it, cast"
                            + " it in the query, as with TRY_CAST(... AS DOUBLE), or choose its type with the option types");
        }
        tree.forEach(this::refuseOrder);
    }

    /** Returns the values on whose order a node depends. */
    private static Stream<JsonNode> ordered(JsonNode node) {
        String name = node.path("function_name").asText();
        // The engine writes list_max(x) as list_aggr(x, 'max').
        String function = name.matches("(list|array)_aggr(egate)?")
                ? Trees.constant(operands(node).toList().get(1)).orElse(name)
                : name;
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
