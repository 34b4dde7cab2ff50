package io.akkord.table.internal.plan.syntax;

import io.akkord.table.internal.engine.Sql;

/**
 * A column within a plan. Its name stands for nothing else there, so no alias hides it, and equal texts are equal values.
 *
 * @param label for people
 * @param distinct how many different values it is expected to have at most
 * @param bytes expected of a value
 */
public record Field(String label, int number, double distinct, int bytes) {
    public String name() {
        return label + "#" + number;
    }

    public String sql() {
        return Sql.name(name());
    }
}
