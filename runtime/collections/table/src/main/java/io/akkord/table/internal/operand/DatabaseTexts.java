package io.akkord.table.internal.operand;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.internal.value.Parameter;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives the columns that are fetched from a database as texts the meaning that they have there. A query over the fetched rows
 * removes the padding of char(n) and casts the other types. The constants of later queries follow these columns: they lose their
 * trailing spaces too, and they are ordered as the labels of an enum.
 *
 * <p>Columns are recognized by their names. A comparison that depends on a name with several meanings is refused.
 */
public final class DatabaseTexts {
    /** The type of a column whose trailing spaces do not count. */
    public static final String PADDED = "CHAR";

    /** The name of the fetched rows in their {@link #select}. */
    public static final String FETCHED = "fetched rows#";

    private final Syntax syntax;
    private final Set<String> padded = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> enums = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> unpadded = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    DatabaseTexts(Syntax syntax) {
        this.syntax = syntax;
    }

    public static boolean isFetchedAsText(Column column) {
        return column.type().equals(PADDED)
                || column.type().equals("UUID")
                || column.type().startsWith("ENUM(");
    }

    /** Returns the query that turns the fetched rows into these columns. */
    public static String select(List<Column> columns) {
        return "SELECT " + Sql.list(columns, DatabaseTexts::converted) + " FROM " + Sql.name(FETCHED);
    }

    private static String converted(Column column) {
        String name = Sql.name(column.name());
        if (!isFetchedAsText(column)) {
            return name;
        }
        return (column.type().equals(PADDED) ? "rtrim(" + name + ", ' ')" : Sql.cast(name, column.type())) + " AS "
                + name;
    }

    /** Notes the columns of a {@link #select}. */
    void addFetched(JsonNode select) {
        for (JsonNode item : select.path("select_list")) {
            if (Trees.function(item).equals("rtrim")) {
                padded.add(item.path("alias").asText());
            } else if (item.at("/type_expr/type_name").asText().equalsIgnoreCase("ENUM")) {
                enums.add(item.path("alias").asText());
            } else {
                unpadded.add(Syntax.columnName(item));
            }
        }
    }

    void addOthers(List<Column> columns) {
        columns.forEach(column -> unpadded.add(column.name()));
    }

    boolean isNeeded() {
        return !padded.isEmpty() || !enums.isEmpty();
    }

    /** Queries must be given in the order in which they read each other. */
    JsonNode rewrite(JsonNode query) {
        noteAliases(query);
        return adaptAll(query);
    }

    private void noteAliases(JsonNode tree) {
        tree.forEach(this::noteAliases);
        String alias = tree.has("class") ? tree.path("alias").asText() : "";
        if (!alias.isEmpty()) {
            (padded.contains(Syntax.columnName(tree)) ? padded : unpadded).add(alias);
            if (enums.contains(Syntax.columnName(tree))) {
                enums.add(alias);
            }
        }
    }

    private JsonNode adaptAll(JsonNode tree) {
        return syntax.rewrite(tree, this::adapt);
    }

    private JsonNode adapt(JsonNode node) {
        String type = Trees.type(node);
        if (!type.startsWith("COMPARE_")) {
            return node;
        }
        JsonNode operands = node.has("children") ? node.path("children") : node;
        Optional<JsonNode> column = Trees.elements(operands)
                .filter(operand ->
                        padded.contains(Syntax.columnName(operand)) || enums.contains(Syntax.columnName(operand)))
                .findFirst();
        boolean orders = type.matches("COMPARE_(LESS|GREATER|BETWEEN).*");
        return column.map(found -> Trees.mapChildren(node, operand -> follow(operand, found, orders)))
                .orElse(node);
    }

    private JsonNode follow(JsonNode operand, JsonNode column, boolean orders) {
        if (operand.isArray()) {
            return Trees.mapChildren(operand, element -> follow(element, column, orders));
        }
        String name = Syntax.columnName(column);
        Optional<String> text = text(operand);
        if (text.isPresent() && orders && enums.contains(name)) {
            return syntax.build("cast_to_type(a, b)", operand, column);
        } else if (text.isEmpty() || !text.get().endsWith(" ") || !padded.contains(name)) {
            return adaptAll(operand);
        } else if (unpadded.contains(name)) {
            throw new TableException(Sql.name(name) + " is compared with a text that ends in a space, but names both a"
                    + " char(n) column, in which such spaces do not count, and another column; rename one of them"
                    + " in the database query, or remove the spaces");
        }
        return syntax.build("rtrim(a, ' ')", operand);
    }

    private Optional<String> text(JsonNode operand) {
        return operand.at("/literal/kind").asText().equals("STRING")
                ? Trees.constant(operand)
                : syntax.parameter(operand)
                        .filter(parameter -> parameter.type().equals("VARCHAR"))
                        .map(Parameter::text);
    }
}
