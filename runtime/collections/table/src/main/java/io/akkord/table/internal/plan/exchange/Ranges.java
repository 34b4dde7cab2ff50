package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Divides rows into ranges of an order, with bounds from a sample. Rows with equal keys fall into the same range. */
public final class Ranges {
    /** @param rows {@linkplain Summaries#repeatable repeatable} ones */
    public record Side(Fragment rows, List<SortKey> order) {}

    private static final int SAMPLED_ROWS = 500;

    /** With more ranges, a column and a branch for each bound cost more than a search in one list. */
    private static final int MOST_RANGES_AS_COLUMNS = 32;

    private final Stages stages;
    private final int count;
    private final List<Field> boundFields;
    private final StoredTable storedBounds;

    /** @param sides with keys of the same types */
    public Ranges(Stages stages, List<Side> sides, int count) {
        this.stages = stages;
        this.count = count;
        Fragment list = bounds(sides);
        Fragment row = count > MOST_RANGES_AS_COLUMNS ? list : asColumns(list, count);
        this.boundFields = row.fields();
        this.storedBounds = stages.store(row);
    }

    /** Returns how many tasks the rows should be divided among; 1 if they are few, or in one task already. */
    public static int count(Stages stages, Fragment rows) {
        return rows.partitions() == 1 ? 1 : stages.readersFor(List.of(rows));
    }

    /** Checks an estimate by which one task would get all rows. That needs no further stage, as they would be stored anyway. */
    public static Fragment measuredIfFew(Stages stages, Fragment rows) {
        return rows.partitions() > 1 && count(stages, rows) == 1 ? stages.measured(rows) : rows;
    }

    /** The same for rows that would be read twice if they are many, and that may have to be stored for that too. */
    public static Fragment measuredIfStored(Stages stages, Fragment rows) {
        return rows.partitions() > 1 && !Summaries.isRepeatable(rows)
                ? stages.measured(rows)
                : measuredIfFew(stages, rows);
    }

    /** Sends each range to a task of its own. */
    public static Fragment exchange(Stages stages, Fragment input, List<SortKey> order, int count) {
        if (count == 1) {
            return stages.gather(input);
        }
        Side side = new Side(Summaries.repeatable(stages, input), order);
        return new Ranges(stages, List.of(side), count).exchange(side);
    }

    public Fragment exchange(Side side) {
        Field range = stages.fields().fresh("range");
        return stages.exchange(numbered(side, range).keep(side.rows().fields()), range.sql(), count);
    }

    /** Adds a field with the number of each row's range. */
    public Fragment numbered(Side side, Field range) {
        Fragment rows = side.rows();
        Field key = stages.fields().fresh("key");
        Fragment both = rows.extend(Map.of(key, Expression.text(SortKey.asBytes(side.order()))))
                .beside(stages.read(storedBounds, boundFields).rereadBy(rows.partitions()));
        boolean isWide = count > MOST_RANGES_AS_COLUMNS;
        Fragment ranged = isWide ? searchList(both, key, boundFields.getFirst(), count) : both;
        String number = isWide ? ranged.fields().getLast().sql() : search(key, boundFields, 0, count - 1);
        return ranged.keep(rows.fields()).extend(Map.of(range, Expression.text(number)));
    }

    /** One row, with a list of the last key of each range but the last, from a sample. It is kept durably, as all tasks must see the same. */
    private Fragment bounds(List<Side> sides) {
        Field key = stages.fields().fresh("key");
        Fragment sample = Fragment.stacking(sides.stream()
                .map(side -> stages.gather(side.rows()
                        .select(Map.of(key, Expression.text(SortKey.asBytes(side.order()))), "")
                        .followedBy("USING SAMPLE reservoir(" + SAMPLED_ROWS + " ROWS) REPEATABLE (1)")
                        .expecting((double) SAMPLED_ROWS * side.rows().partitions())))
                .toList());
        String quantiles =
                "quantile_disc(" + key.sql() + ", [" + Sql.list(count - 1, i -> (i + 1) + " / " + count) + "])";
        return sample.select(Map.of(stages.fields().fresh("bounds"), Expression.text(quantiles)), "")
                .expecting(1)
                .byPartition(Determinism.NONE);
    }

    private Fragment asColumns(Fragment bounds, int ranges) {
        Field all = bounds.fields().getFirst();
        Map<Field, Expression> each = new LinkedHashMap<>();
        for (int range = 1; range < ranges; range++) {
            each.put(stages.fields().fresh("bound"), Expression.around(all.sql() + "[" + range + "]", List.of()));
        }
        return bounds.select(each, "");
    }

    /** Adds a field for each step of a binary search. The last one counts the bounds below the key, and so is its range. */
    private Fragment searchList(Fragment rows, Field key, Field bounds, int ranges) {
        Fragment searched = rows;
        String below = "0";
        for (int step = Integer.highestOneBit(ranges - 1); step > 0; step /= 2) {
            String isAbove = "coalesce(" + key.sql() + " > " + bounds.sql() + "[" + below + " + " + step + "], false)";
            Field next = stages.fields().fresh("range");
            searched = searched.keep(rows.fields())
                    .extend(Map.of(
                            next,
                            Expression.around(below + " + " + step + " * " + Sql.cast(isAbove, "INTEGER"), List.of())));
            below = next.sql();
        }
        return searched;
    }

    /** A binary search for the range of a key. */
    private static String search(Field key, List<Field> bounds, int first, int last) {
        int middle = (first + last) / 2;
        return first == last
                ? Integer.toString(first)
                : "CASE WHEN " + key.sql() + " <= " + bounds.get(middle).sql() + " THEN "
                        + search(key, bounds, first, middle) + " ELSE " + search(key, bounds, middle + 1, last)
                        + " END";
    }
}
