package io.akkord.table;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.query.ColumnUse;
import io.akkord.table.internal.query.Notices;
import io.akkord.table.internal.source.file.DriftedTypes;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.function.Predicate;

/** The query of {@link Table#describe}: aggregates that partitions can share, in one row, which is then turned into many. */
final class Summary {
    private Summary() {}

    static Table of(Table table) {
        List<Column> columns = table.knownSchema();
        List<String> guesses = columns.stream().anyMatch(Summary::isText) && DriftedTypes.mayAllowForNumbersAsText()
                ? table.in(table.runner.telling(Notices.to(_ -> {}))).guesses()
                : List.of();
        Predicate<Column> misleading =
                column -> isText(column) && DriftedTypes.hasNumbersAsText(column.name(), guesses);
        String figures = Sql.list(columns.size(), i -> figures(columns.get(i), i, !misleading.test(columns.get(i))));
        String rows = Sql.list(columns.size(), i -> row(columns.get(i), i));
        return table.select(List.of(Exprs.expr("count(*) AS total, " + figures)), "", ColumnUse.LISTED_AND_READ)
                .select(Exprs.expr("unnest([" + rows + "], max_depth := 2)"));
    }

    private static String figures(Column column, int index, boolean hasOrder) {
        String name = Sql.name(column.name());
        String number = Sql.cast(SqlType.parse(column.type()).isNumber() ? name : "NULL", "DOUBLE");
        // The engine fails at the deviation of what is not finite.
        return ("count(%1$s) AS count%3$s, min(%4$s) AS min%3$s, max(%4$s) AS max%3$s, avg(%2$s) AS mean%3$s,"
                        + " stddev_samp(CASE WHEN isfinite(%2$s) THEN %2$s END) AS stddev%3$s")
                .formatted(name, number, index, hasOrder ? name : "NULL::VARCHAR");
    }

    private static String row(Column column, int index) {
        return ("{'column': %1$s, 'type': %2$s, 'count': count%3$s, 'nulls': total - count%3$s, 'min': min%3$s::VARCHAR, 'max': max%3$s::VARCHAR,"
                        + " 'mean': mean%3$s, 'stddev': CASE WHEN NOT isfinite(mean%3$s) THEN 'NaN'::DOUBLE ELSE stddev%3$s END}")
                .formatted(Sql.text(column.name()), Sql.text(column.type()), index);
    }

    private static boolean isText(Column column) {
        return column.type().contains("VARCHAR");
    }
}
