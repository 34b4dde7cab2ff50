package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.schema.Column;
import java.util.Collections;
import java.util.List;

/** Queries that run as they are written. */
public final class Verbatim {
    /** A fragment under the names by which a query knows it and its fields. */
    public record Named(String name, List<String> columns, Fragment rows) {
        public static Named of(String name, List<Column> columns, Fragment rows) {
            return new Named(name, names(columns), rows);
        }

        String define() {
            return Sql.inline(name, "FROM (" + rows.sql() + ") t(" + Sql.list(columns, Sql::name) + ")");
        }
    }

    private static final int UNKNOWN_ROWS = 1000;

    private final Fields fields;

    public Verbatim(Fields fields) {
        this.fields = fields;
    }

    /** In one task, which reads all of each scan. */
    public Fragment inOneTask(String select, List<Column> columns, List<Named> scans) {
        return over(select, names(columns), scans, Partitioning.over(1))
                .rereadBy(1)
                .byPartition(Determinism.NONE);
    }

    public Fragment onEachPartition(String select, List<Column> columns, Named table) {
        return over(
                        select,
                        names(columns),
                        List.of(table),
                        table.rows().spread().unknown())
                .byOrder();
    }

    /** In a stage of one task, which gathers the rows of any fragments. */
    public Fragment asStage(String select, List<Named> inputs, Stages stages) {
        List<Named> gathered = inputs.stream()
                .map(input -> new Named(input.name(), input.columns(), whole(input.rows(), stages)))
                .toList();
        int width = stages.types(over(select, List.of(), gathered, Partitioning.over(1)), List.of(Expression.text("*")))
                .size();
        Fragment rows = over(select, Collections.nCopies(width, "value"), gathered, Partitioning.over(1));
        return stages.cut(
                rows.expecting(inputs.isEmpty() ? UNKNOWN_ROWS : rows.rows()).byPartition(Determinism.NONE));
    }

    /** A POSITIONAL JOIN, in a stage of one task. */
    public static Fragment positional(Fragment left, Fragment right, Stages stages) {
        List<Fragment> sides = List.of(whole(left, stages), whole(right, stages));
        String from =
                "(" + sides.get(0).from() + " POSITIONAL JOIN " + sides.get(1).from() + ")";
        return stages.cut(Fragment.combining(sides, from, Partitioning.over(1))
                .expecting(Math.max(left.rows(), right.rows()))
                .byOrder());
    }

    private static Fragment whole(Fragment rows, Stages stages) {
        boolean isScan = rows.inputs().size() == 1
                && rows.inputs().getFirst().name().equals(rows.from())
                && rows.rereadBytes() < Fragment.NOT_REREAD;
        return isScan ? rows.rereadBy(1) : stages.gather(rows);
    }

    private static List<String> names(List<Column> columns) {
        return columns.stream().map(Column::name).toList();
    }

    private Fragment over(String select, List<String> columns, List<Named> tables, Partitioning spread) {
        List<Field> results = columns.stream().map(fields::fresh).toList();
        String from =
                "(" + Sql.with(tables.stream().map(Named::define).toList(), select) + ")" + Fragment.alias(results);
        return Fragment.combining(tables.stream().map(Named::rows).toList(), from, spread)
                .keep(results);
    }
}
