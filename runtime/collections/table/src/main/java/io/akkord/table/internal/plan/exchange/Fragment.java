package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.stage.Input;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A part of a query that needs no exchange: what each task of a stage does, as far as it is planned.
 *
 * @param from the text behind FROM
 * @param fields those of its columns that are still needed
 * @param rows expected, in all partitions together
 * @param rereadBytes what one task would read to make all rows by itself; infinite if it must not
 */
public record Fragment(
        String from,
        List<Field> fields,
        List<Input> inputs,
        Partitioning spread,
        double rows,
        double rereadBytes,
        Determinism determinism,
        Guarantees guarantees) {
    static final double NOT_REREAD = Double.POSITIVE_INFINITY;

    /** Rows that need no input, such as those of VALUES. */
    public static Fragment constant(Expression table, List<Field> fields, double rows) {
        String from = table.sql() + alias(fields);
        return new Fragment(
                        from,
                        fields,
                        List.of(),
                        Partitioning.over(1),
                        rows,
                        rows * Long.BYTES,
                        Determinism.SAME_ORDER,
                        Guarantees.atMost(rows))
                .evaluating(List.of(table));
    }

    /** Gives the columns of a table the names of fields. */
    static String alias(List<Field> fields) {
        return fields.isEmpty() ? "" : " t" + fields.getFirst().number() + "(" + Sql.list(fields, Field::sql) + ")";
    }

    public int partitions() {
        return spread.partitions();
    }

    public double bytes() {
        return rows * Math.max(1, fields.stream().mapToInt(Field::bytes).sum());
    }

    /** How many different values these are expected to have together. */
    public double distinct(List<Expression> keys) {
        return Math.max(1, Math.min(rows, Expression.around("", keys).distinct()));
    }

    /** Which share of the values that a key has in its table is expected to be left; all, unless that is known. */
    double shareOf(List<Expression> keys) {
        boolean isKnown = keys.size() == 1 && keys.getFirst().distinct() < Double.MAX_VALUE;
        return isKnown ? distinct(keys) / keys.getFirst().distinct() : 1;
    }

    /** The query that gives its fields. */
    public String sql() {
        return "SELECT " + Sql.list(fields, Field::sql) + "\nFROM " + from;
    }

    public Fragment keep(List<Field> needed) {
        return new Fragment(from, needed, inputs, spread, rows, rereadBytes, determinism, guarantees);
    }

    public Fragment where(Expression condition, double selectivity) {
        return followedBy("WHERE " + condition.sql())
                .guaranteeing(guarantees)
                .expecting(rows * selectivity)
                .evaluating(List.of(condition));
    }

    /** Its fields whose values are from the paths of files, if it is nothing but the rows of those. */
    public List<Field> pathFields() {
        List<String> names = inputs.size() == 1 && inputs.getFirst().name().equals(from)
                ? inputs.getFirst().pathNames()
                : List.of();
        return fields.stream().filter(field -> names.contains(field.name())).toList();
    }

    /** The same, where files are left out that fail one of these conditions on {@link #pathFields}. */
    public Fragment skippingFiles(List<Expression> conditions) {
        return withInputs(input -> input.withPathConditions(
                conditions.stream().map(Expression::sql).toList()));
    }

    /** The same with a clause such as ORDER BY. */
    public Fragment followedBy(String clause) {
        return reading("(FROM " + from + "\n" + clause + ")");
    }

    /**
     * Other fields.
     *
     * @param clause such as GROUP BY, or nothing
     */
    public Fragment select(Map<Field, Expression> values, String clause) {
        Partitioning known = spread;
        List<String> items = new ArrayList<>();
        for (Map.Entry<Field, Expression> value : values.entrySet()) {
            String name = value.getKey().sql();
            String sql = value.getValue().sql();
            items.add(sql.equals(name) ? name : sql + " AS " + name);
            known = known.knowing(sql, name);
        }
        return reading("(SELECT " + String.join(", ", items) + "\nFROM " + from
                        + (clause.isEmpty() ? "" : "\n" + clause) + ")")
                .keep(List.copyOf(values.keySet()))
                .spread(known)
                .guaranteeing(items.stream().anyMatch(item -> item.contains("unnest(")) ? Guarantees.NONE : guarantees)
                .evaluating(values.values());
    }

    /** The same with further fields. */
    public Fragment extend(Map<Field, Expression> more) {
        return select(followed(fields, more), "");
    }

    /** Adds the fields of another fragment, of which each task has one row. That keeps the order. */
    public Fragment beside(Fragment oneRow) {
        return combining(List.of(this, oneRow), Join.CROSS.sql(from, oneRow.from), spread)
                .expecting(rows)
                .guaranteeing(guarantees.withoutPaths());
    }

    /** In each task, the rows of several fragments with the same number of partitions. A field that one lacks is NULL there. */
    public static Fragment stacking(List<Fragment> parts) {
        String from =
                parts.stream().map(Fragment::sql).collect(Collectors.joining(")\nUNION ALL BY NAME (", "((", "))"));
        Fragment all = combining(parts, from, parts.getFirst().spread.unknown());
        return all.keep(all.fields.stream().distinct().toList())
                .guaranteeing(Guarantees.atMost(parts.stream()
                        .mapToDouble(part -> part.guarantees.mostRows())
                        .sum()))
                .byPartition(Determinism.SAME_ORDER);
    }

    /** Fields as they are, and then others. */
    static Map<Field, Expression> followed(List<Field> fields, Map<Field, Expression> more) {
        Map<Field, Expression> all = new LinkedHashMap<>();
        fields.forEach(field -> all.put(field, Expression.of(field)));
        all.putAll(more);
        return all;
    }

    public Fragment guaranteeing(Guarantees other) {
        return new Fragment(from, fields, inputs, spread, rows, rereadBytes, determinism, other);
    }

    /** The same after an operator that gives at most so many rows in each partition. */
    Fragment limitedTo(double rowsOfPartition) {
        return guaranteeing(Guarantees.atMost(Math.min(guarantees.mostRows(), rowsOfPartition * partitions())));
    }

    /** Whether it cannot have more rows than are expected. */
    boolean isCertain() {
        return guarantees.mostRows() <= rows;
    }

    double mostBytes() {
        return bytes() * Math.max(1, guarantees.mostRows() / Math.max(1, rows));
    }

    Fragment reading(String other) {
        return new Fragment(other, fields, inputs, spread, rows, rereadBytes, determinism, guarantees.withoutPaths());
    }

    public Fragment spread(Partitioning other) {
        return new Fragment(from, fields, inputs, other, rows, rereadBytes, determinism, guarantees);
    }

    public Fragment expecting(double count) {
        return new Fragment(from, fields, inputs, spread, Math.max(1, count), rereadBytes, determinism, guarantees);
    }

    /** After an operator that sees a whole partition, and so gives other rows on all partitions together. */
    public Fragment byPartition(Determinism atMost) {
        return new Fragment(
                from, fields, inputs, spread, rows, NOT_REREAD, determinism.atMost(atMost), guarantees.withoutPaths());
    }

    /** The same for one whose rows depend on the order of those that it is given. */
    public Fragment byOrder() {
        return byPartition(determinism.byOrder());
    }

    Fragment reordered() {
        return new Fragment(
                from, fields, inputs, spread, rows, rereadBytes, determinism.atMost(Determinism.SAME_ROWS), guarantees);
    }

    Fragment evaluating(Collection<Expression> expressions) {
        return expressions.stream().anyMatch(Expression::isVolatile) ? byPartition(Determinism.NONE) : this;
    }

    /** All rows in each of so many tasks, which read the inputs whole. */
    public Fragment rereadBy(int tasks) {
        return withInputs(input -> input.wholeFor(tasks)).spread(Partitioning.over(tasks));
    }

    Fragment withInputs(UnaryOperator<Input> change) {
        return new Fragment(
                from, fields, inputs.stream().map(change).toList(), spread, rows, rereadBytes, determinism, guarantees);
    }

    /** Several in one stage, with the fields and rows of all. */
    public static Fragment combining(List<Fragment> parts, String from, Partitioning spread) {
        return new Fragment(
                from,
                parts.stream().flatMap(part -> part.fields.stream()).toList(),
                parts.stream().flatMap(part -> part.inputs.stream()).distinct().toList(),
                spread,
                parts.stream().mapToDouble(Fragment::rows).sum(),
                parts.stream().mapToDouble(Fragment::rereadBytes).sum(),
                parts.stream().map(Fragment::determinism).reduce(Determinism.SAME_ORDER, Determinism::atMost),
                Guarantees.NONE);
    }
}
