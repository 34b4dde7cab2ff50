package io.akkord.table.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lists and reads sources as a query would, without a plan. */
public final class Sources {
    public static final long WHOLE = 64 << 20;

    private Sources() {}

    public static TableSource.Listing list(TableSource source, long partitionBytes) {
        try (Session session = new InlineSession()) {
            return session.compute(source.list(partitionBytes));
        }
    }

    public static TableFacts facts(TableSource source) {
        return list(source, WHOLE).facts();
    }

    public static List<String> rows(TableSource source) throws Exception {
        return rows(list(source, WHOLE));
    }

    /** The cells of each row, with a bar between them. */
    public static List<String> rows(TableSource.Listing listing) throws Exception {
        return rows(
                listing,
                IntStream.range(0, listing.facts().columns().size()).boxed().collect(Collectors.toSet()));
    }

    public static List<String> rows(TableSource.Listing listing, Set<Integer> needed) throws Exception {
        List<Column> columns = listing.facts().columns();
        List<String> rows = new ArrayList<>();
        for (Partition partition : listing.partitions()) {
            try (Workspace workspace = Workspace.open()) {
                String select = partition.open(workspace, columns, needed);
                assertThat(workspace.describe(select))
                        .map(Column::type)
                        .isEqualTo(columns.stream().map(Column::type).toList());
                rows.addAll(rows(workspace, select, columns));
            }
        }
        return rows;
    }

    static List<String> rows(Workspace workspace, String select, List<Column> columns) throws SQLException {
        String cells = Sql.list(
                columns.size(),
                i -> "coalesce(#" + (i + 1) + "::" + columns.get(i).type() + "::VARCHAR, 'null')");
        return workspace.query("SELECT concat_ws('|', " + cells + ") FROM (" + select + ")", row -> row.getString(1));
    }
}
