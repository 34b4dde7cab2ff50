package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.exchange.StoredTable;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.plan.syntax.Trees;
import io.akkord.table.schema.Column;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the engine is shown instead of stored tables when it plans: their columns and the number of their rows, and no row. */
final class StandIns {
    private static final String FUNCTION = "repeat_row";
    private static final String RELATION = "relation#";

    private final Map<String, StoredTable> tables = new HashMap<>();

    /** Its entry in a WITH clause. The name is a further argument, by which it is found again in the plan. */
    String define(String name, StoredTable table) {
        tables.put(name, table);
        List<Column> columns = table.facts().columns();
        return Sql.inline(
                name,
                "SELECT "
                        + Sql.list(
                                columns.size(),
                                i -> "#" + (i + 1) + " AS "
                                        + Sql.name(columns.get(i).name()))
                        + " FROM " + FUNCTION + "(" + Sql.list(columns, column -> Sql.cast("NULL", column.type()))
                        + ", " + Sql.text(name)
                        + ", num_rows = " + Math.max(2, table.facts().rows()) + ")");
    }

    /** The table for which a call of a table function stands, if for any. */
    Optional<StoredTable> find(JsonNode call) {
        if (!Trees.function(call).equals(FUNCTION)) {
            return Optional.empty();
        }
        Optional<StoredTable> table = nameIn(call).map(tables::get);
        NotDistributable.when(table.isEmpty(), FUNCTION);
        return table;
    }

    /** The name of a definition in the text that the engine plans. */
    static String name(int definition) {
        return RELATION + definition;
    }

    /** The place among the definitions of the table that {@link #find} has found. */
    int placeOf(JsonNode call) {
        return Integer.parseInt(nameIn(call).orElseThrow().substring(RELATION.length()));
    }

    private static Optional<String> nameIn(JsonNode call) {
        List<JsonNode> arguments = Trees.arguments(call);
        return Trees.constant(arguments.get(arguments.size() - 2));
    }
}
