package io.akkord.table;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.query.ColumnUse;
import io.akkord.table.internal.query.SchemaCache;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.Parameter;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Replaces NULL in columns, which keep their types. */
final class MissingValues {
    private MissingValues() {}

    /** Fills all columns whose types are of the same kind as the value. */
    static Table filled(Table table, Object value) {
        String kind = TablePair.family(typeOf(value));
        return filled(table, column -> TablePair.family(column.type()).equalsIgnoreCase(kind) ? value : null);
    }

    static Table filled(Table table, Map<String, ?> values) {
        List<String> names = table.names();
        Map<String, Object> spelled = new HashMap<>();
        Names.requireDistinct(List.copyOf(values.keySet()));
        values.forEach((name, value) -> spelled.put(names.get(Names.require(name, names, "the table")), value));
        spelled.values().forEach(MissingValues::typeOf);
        return filled(table, column -> spelled.get(column.name()));
    }

    private static Table filled(Table table, Function<Column, @Nullable Object> values) {
        List<Column> columns = table.sampledSchema();
        List<Expr> all = columns.stream()
                .map(column -> filled(column, values.apply(column)).as(column.name()))
                .toList();
        return new Table(
                table.runner, table.select(all, "", ColumnUse.LISTED).relation, SchemaCache.ofNames(Names.of(columns)));
    }

    /** A value that the column cannot hold fails the query only if it is needed. */
    private static Expr filled(Column column, @Nullable Object value) {
        Expr present = Exprs.col(column.name());
        if (value == null) {
            return present;
        }
        if (column.type().contains("\"NULL\"")) {
            return present.orElse(value);
        }
        String refusal = "the column " + column + " cannot hold the " + typeOf(value)
                + " that is to fill it; use a value of its type, or cast the column";
        if (!TablePair.family(column.type()).equalsIgnoreCase(TablePair.family(typeOf(value)))) {
            throw new TableException(refusal);
        }
        BoundSql given = BoundSql.argument(value);
        BoundSql cast = BoundSql.of("TRY_CAST(", given, " AS ", column.type(), ")");
        BoundSql fits = column.type().matches("(FLOAT|DOUBLE)(\\[\\d*])*")
                ? BoundSql.of(cast, " IS NOT NULL")
                : BoundSql.of(cast, " = ", given);
        return new Expr(
                BoundSql.of(
                        "coalesce(",
                        present.sql(),
                        ", CASE WHEN ",
                        fits,
                        " THEN ",
                        cast,
                        " ELSE error(" + Sql.text(refusal) + ") END)"),
                column.name(),
                Expr.Form.OTHER);
    }

    private static String typeOf(@Nullable Object value) {
        if (value == null || value instanceof Expr) {
            throw new TableException("NULL cannot be filled with " + value
                    + "; pass a value, or use with(column, col(column).orElse(expression))");
        }
        return Parameter.of(value).type();
    }
}
