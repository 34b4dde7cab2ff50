package io.akkord.table.internal.source.sql;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.format.Option;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.schema.TableException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * DuckDB lets a query name {@code filename} and {@code file_row_number} without their options, and leaves them out of {@code *}. Here
 * the option is set for a SELECT that reads nothing but files, and the column is excluded from its stars.
 */
public final class VirtualColumns {
    public static final List<String> NAMES = List.of("filename", "file_row_number");

    /** Matches the engine's error for such a column, and captures its name. */
    public static final String NOT_FOUND =
            "^Binder Error: (?:Referenced column|[^\\n]* does not have a column named) \"?(?i:(filename|file_row_number))\\b";

    private final List<String> wanted;
    private final SqlText text;
    private final IdentityHashMap<JsonNode, JsonNode> selectOfTable = new IdentityHashMap<>();

    VirtualColumns(List<String> wanted, SqlText text) {
        this.wanted = wanted;
        this.text = text;
    }

    public static Optional<String> missingIn(TableException error) {
        return Pattern.compile(NOT_FOUND)
                .matcher(String.valueOf(error.getMessage()))
                .results()
                .map(found -> ColumnNames.key(found.group(1)))
                .findFirst();
    }

    void visit(JsonNode node) {
        if (!wanted.isEmpty() && node.has("from_table")) {
            selectOfTable.put(node.get("from_table"), node);
        }
    }

    /** Returns the options of a table of files, with those for the virtual columns that its SELECT names. */
    List<Option> addTo(List<Option> given, JsonNode table) {
        JsonNode select = selectOfTable.get(table);
        if (select == null) {
            return given;
        }
        Set<String> named = Trees.columns(select).stream()
                .flatMap(column -> Trees.elements(column.path("column_names")))
                .map(name -> ColumnNames.key(name.asText()))
                .collect(Collectors.toSet());
        given.forEach(option -> named.remove(option.name()));
        List<String> added = wanted.stream().filter(named::contains).toList();
        Set<JsonNode> stars = Trees.find(select.path("select_list"), node -> Trees.is(node, "STAR"));
        if (added.isEmpty() || !stars.stream().allMatch(star -> isPlain(star, select))) {
            return given;
        }
        stars.forEach(star -> text.replace(
                text.find(star.path("query_location").asInt(), List.of("*"), false),
                "* EXCLUDE (" + String.join(", ", added) + ")"));
        return Stream.concat(given.stream(), added.stream().map(name -> new Option(name, List.of("true"))))
                .toList();
    }

    /** Whether a star is written out as an item of the list, and nothing modifies it. */
    private static boolean isPlain(JsonNode star, JsonNode select) {
        JsonNode location = star.path("query_location");
        return location.canConvertToInt()
                && Trees.elements(select.path("select_list"))
                        .anyMatch(item -> Trees.is(item, "STAR")
                                && item.path("query_location").equals(location))
                && !star.path("columns").asBoolean()
                && Trees.elements(star).allMatch(JsonNode::isEmpty);
    }
}
