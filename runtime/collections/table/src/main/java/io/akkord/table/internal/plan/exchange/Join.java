package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.plan.syntax.Expression;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How two tables are joined.
 *
 * @param isAsOf whether a left row meets only the nearest right one
 * @param keys equalities that the condition demands
 * @param otherTerms how many further things it demands
 */
public record Join(Kind kind, boolean isAsOf, Expression condition, List<Key> keys, int otherTerms) {
    /** As the engine calls them. */
    public enum Kind {
        INNER,
        LEFT,
        RIGHT,
        FULL,
        SEMI,
        ANTI,
        /** As LEFT, but a second match is an error: a subquery that stands for a value. */
        SINGLE,
        /** Each left row, and whether it has a match: IN or EXISTS that stands for a value. */
        MARK
    }

    /** @param matchesNull whether null equals null */
    public record Key(Expression left, Expression right, boolean matchesNull) {

        private String sql() {
            return "((" + left.sql() + (matchesNull ? ") IS NOT DISTINCT FROM (" : ") = (") + right.sql() + "))";
        }
    }

    /** Each row with each. */
    public static final Join CROSS = new Join(Kind.INNER, false, Expression.around("true", List.of()), List.of(), 0);

    /** The rows of the left side that have a partner by these keys. */
    static Join semi(List<Key> keys) {
        return on(Kind.SEMI, keys);
    }

    public static Join on(Kind kind, List<Key> keys) {
        String condition = keys.stream().map(Key::sql).collect(Collectors.joining(" AND "));
        return new Join(kind, false, Expression.around(condition, List.of()), keys, 0);
    }

    List<Expression> leftKeys() {
        return keys.stream().map(Key::left).toList();
    }

    public List<Expression> rightKeys() {
        return keys.stream().map(Key::right).toList();
    }

    /** Whether each task may have all right rows: none of them is in the result for lack of a match. */
    public boolean mayBroadcastRight() {
        return kind != Kind.RIGHT && kind != Kind.FULL;
    }

    boolean mayBroadcastLeft() {
        return !isAsOf && (kind == Kind.INNER || kind == Kind.RIGHT);
    }

    public boolean givesRightColumns() {
        return kind != Kind.SEMI && kind != Kind.ANTI && kind != Kind.MARK;
    }

    /** Those by which both sides may be divided. IN is unknown if there is a null anywhere on the right, so that needs all. */
    List<Key> dividingKeys() {
        boolean needsAll = kind == Kind.MARK && !keys.stream().allMatch(Key::matchesNull);
        return needsAll ? List.of() : keys;
    }

    public String sql(String left, String right) {
        if (isAsOf && !mayBroadcastRight()) {
            return outerAsOf(left, right);
        }
        String words = kind == Kind.SINGLE || kind == Kind.MARK ? "JOIN BY (TYPE " + kind + ")" : kind + " JOIN";
        return "(" + left + "\n" + (isAsOf ? "ASOF " : "") + words + " " + right + " ON " + condition.sql() + ")";
    }

    /**
     * DuckDB's own right or full ASOF join deadlocks if no left row arrives. So an inner or left one finds the number of
     * each row's partner, and an ordinary outer join adds the right rows.
     */
    private String outerAsOf(String left, String right) {
        return """
                (WITH asof_right AS MATERIALIZED (SELECT *, row_number() OVER () AS asof_row FROM %s)
                SELECT * EXCLUDE (asof_partner, asof_row)
                FROM (SELECT asof_left.*, asof_row AS asof_partner FROM (FROM %s) asof_left
                ASOF %s JOIN asof_right ON %s)
                %s JOIN asof_right ON asof_partner = asof_row)""".formatted(right, left, kind == Kind.FULL ? Kind.LEFT : Kind.INNER, condition.sql(), kind);
    }

    /** How many rows are expected, if the fewer keys of one side are all among those of the other. */
    public double rows(Fragment left, Fragment right) {
        double leftKeys = left.distinct(leftKeys());
        double rightKeys = right.distinct(rightKeys());
        double pairs =
                isAsOf ? left.rows() : left.rows() * right.rows() / Math.max(leftKeys, rightKeys) / (1 + otherTerms);
        return switch (kind) {
            case INNER -> pairs;
            case LEFT -> Math.max(pairs, left.rows());
            case RIGHT -> Math.max(pairs, right.rows());
            case FULL -> Math.max(pairs, left.rows() + right.rows());
            case SEMI -> left.rows() * Math.min(right.shareOf(rightKeys()), rightKeys / leftKeys);
            case ANTI, SINGLE, MARK -> left.rows();
        };
    }
}
