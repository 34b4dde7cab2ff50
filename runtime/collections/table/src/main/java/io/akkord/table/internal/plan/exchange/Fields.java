package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.schema.Column;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes the fields of one plan. */
public final class Fields {
    private static final int USUAL_BYTES = 8;
    private static final int TEXT_BYTES = 24;

    private int made;

    /** One of which nothing is known. */
    public Field fresh(String label) {
        return fresh(label, Double.MAX_VALUE);
    }

    public Field fresh(String label, double distinct) {
        return new Field(label, ++made, distinct, USUAL_BYTES);
    }

    /** One for the value of an expression. */
    public Field of(Expression value) {
        int bytes = value.fields().stream().mapToInt(Field::bytes).max().orElse(USUAL_BYTES);
        return new Field(value.asField().map(Field::label).orElse("value"), ++made, value.distinct(), bytes);
    }

    /** One that has the values of several. */
    Field ofAny(List<Field> all) {
        return new Field(
                all.getFirst().label(),
                ++made,
                all.stream().mapToDouble(Field::distinct).sum(),
                all.getFirst().bytes());
    }

    public Field of(TableFacts table, int index) {
        Column column = table.columns().get(index);
        TableFacts.Statistics known = table.statistics().isEmpty()
                ? new TableFacts.Statistics(table.rows(), column.type().equals("VARCHAR") ? TEXT_BYTES : USUAL_BYTES)
                : table.statistics().get(index);
        return new Field(column.name(), ++made, (double) Math.max(1, known.distinct()), known.bytes());
    }

    /** A fragment with one field for each expression, and no other. A field that is passed on stays itself, at its first place. */
    public Fragment project(Fragment input, List<Expression> expressions) {
        Map<Field, Expression> values = new LinkedHashMap<>();
        for (Expression value : expressions) {
            values.put(
                    value.asField().filter(field -> !values.containsKey(field)).orElseGet(() -> of(value)), value);
        }
        List<Field> fields = List.copyOf(values.keySet());
        return Expression.of(fields).equals(expressions) ? input.keep(fields) : input.select(values, "");
    }
}
