package io.akkord.table;

import static io.akkord.table.Exprs.left;
import static io.akkord.table.Exprs.right;
import static io.akkord.table.Exprs.using;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Joins by methods against plain DuckDB, with keys that are NULL, repeated, or on one side only. */
class JoinKindTest extends WithTables {
    record Item(Integer k, Integer t) {}

    private final long seed = new Random().nextLong();
    private final Random random = new Random(seed);

    /** No two have the same time, or the nearest partner would be any of them. */
    private List<Item> items(int count, int firstKey) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Item(
                        i % 5 == 1 ? null : firstKey + random.nextInt(4),
                        i % 7 == 2 ? null : 3 * i + random.nextInt(3)))
                .toList();
    }

    private static String values(List<Item> items, String name) {
        return "(VALUES " + Sql.list(items, item -> "(" + item.k() + ", " + item.t() + ")") + ") " + name + "(k, t)";
    }

    @ParameterizedTest
    @EnumSource
    void theRowsAreThoseOfDuckdbWholeAndInPartitions(JoinKind kind) throws Exception {
        List<Item> some = items(20, 0);
        List<Item> others = items(16, 1);
        boolean isAsOf = kind.name().startsWith("ASOF");
        String join = kind.name().replace('_', ' ') + " JOIN";
        String plain = "SELECT list_aggregate(list_transform([*COLUMNS(*)], lambda v: coalesce(v::VARCHAR, 'NULL')),"
                + " 'string_agg', ' ') FROM (SELECT " + (isAsOf ? "k, a.t, b.t" : "*") + " FROM " + values(some, "a")
                + join + values(others, "b") + " USING (" + (isAsOf ? "k, t" : "k") + "))";
        List<String> expected;
        try (Workspace duckdb = Workspace.open()) {
            expected = duckdb.query(plain, row -> row.getString(1));
        }
        JoinOn on = isAsOf ? using("k").and(left("t").ge(right("t"))) : using("k");

        for (Tables cut : List.of(Tables.in(session), tables.withPartitionBytes(60))) {
            assertThat(lines(cut.of(some).join(cut.of(others), on, kind)))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(expected);
        }
    }
}
