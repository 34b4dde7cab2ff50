package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import java.util.List;

/** One term of an ORDER BY. */
public record SortKey(Expression value, boolean isDescending, boolean hasNullsFirst) {
    public static String clause(List<SortKey> order) {
        return order.isEmpty() ? "" : "ORDER BY " + Sql.list(order, key -> key.value.sql() + " " + key.direction());
    }

    /** Bytes that compare as the rows do. */
    public static String asBytes(List<SortKey> order) {
        return "create_sort_key(" + Sql.list(order, key -> key.value.sql() + ", " + Sql.text(key.direction())) + ")";
    }

    private String direction() {
        return (isDescending ? "DESC" : "ASC") + (hasNullsFirst ? " NULLS FIRST" : " NULLS LAST");
    }
}
