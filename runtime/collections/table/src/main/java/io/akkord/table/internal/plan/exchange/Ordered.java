package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.stage.Input;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rows and the order that they are meant to have. It is carried as sort keys through operators that move rows, so they
 * are sorted only once, where that can be seen.
 *
 * @param rows its text has the fields of the keys, even if it does not list them
 * @param tiesAsStored whether rows with equal keys lie in their order; otherwise they have none
 * @param source the place of the first table that the rows come from among the definitions of the query
 */
public record Ordered(Fragment rows, List<Key> keys, boolean tiesAsStored, int source) {
    /** The source of rows that come from no table. */
    public static final int NO_SOURCE = Integer.MAX_VALUE;

    /** The bits of a position that count within a partition. The higher ones number the partitions. */
    static final int ROW_BITS = 40;

    private static final String ROW_NUMBER = "row_number() OVER ()";

    /** Where a key comes from. */
    public enum Kind {
        /** From an ORDER BY. */
        SORT,
        /** It grew from each partition to the next when it was computed. */
        POSITION,
        OTHER
    }

    /**
     * @param source keeps the keys of joined tables in the order of the query, whichever side the engine puts first
     * @param partitions among how many the rows were last divided by ranges of this key; 0 if they never were
     * @param inputs those of the stage that had these ranges
     */
    public record Key(SortKey sort, Kind kind, int source, int partitions, List<Input> inputs) {
        Key(SortKey sort, Kind kind, int source) {
            this(sort, kind, source, 0, List.of());
        }

        Key dividing(Fragment rows) {
            return new Key(sort, kind, source, rows.partitions(), rows.inputs());
        }

        boolean divides(Fragment rows) {
            return partitions == rows.partitions()
                    && !inputs.isEmpty()
                    && rows.inputs().containsAll(inputs);
        }

        Field field() {
            return sort.value().asField().orElseThrow();
        }
    }

    /** Rows that lie in their order, or that have none. */
    public static Ordered of(Fragment rows, boolean isInOrder, int source) {
        return new Ordered(rows, List.of(), isInOrder, source);
    }

    /** The order of two joined sides, which are {@linkplain #pinned pinned}. */
    public static Ordered joined(Fragment rows, Ordered left, Ordered right) {
        return new Ordered(
                rows,
                Stream.concat(left.keys.stream(), right.keys.stream())
                        .sorted(Comparator.comparingInt(Key::source))
                        .toList(),
                false,
                Math.min(left.source, right.source));
    }

    public boolean hasOrder() {
        return tiesAsStored || !keys.isEmpty();
    }

    public boolean isSorted() {
        return !keys.isEmpty() && keys.getFirst().kind() == Kind.SORT;
    }

    public List<SortKey> sortKeys() {
        return keys.stream().map(Key::sort).toList();
    }

    /** The rows with the fields of the keys. */
    public Fragment withKeys() {
        return rows.keep(Stream.concat(rows.fields().stream(), keys.stream().map(Key::field))
                .distinct()
                .toList());
    }

    /** The same order after an operator that has kept the keys, and the order of ties unless they are pinned. */
    public Ordered after(Fragment result) {
        return new Ordered(result, keys, tiesAsStored, source);
    }

    /** The same after an operator that makes several adjacent rows of one. */
    public Ordered multiplied() {
        return new Ordered(rows, keys, hasOrder(), source);
    }

    /** The same, knowing that each partition has a range of the order. The first key must not be a position. */
    public Ordered inRanges() {
        return new Ordered(
                rows,
                Stream.concat(
                                Stream.of(keys.getFirst().dividing(rows)),
                                keys.stream().skip(1))
                        .toList(),
                tiesAsStored,
                source);
    }

    public Ordered unordered() {
        return of(rows, false, source);
    }

    /** @param order by fields; the former order decides its ties */
    public Ordered sortedBy(List<SortKey> order) {
        return order.isEmpty() ? this : preceded(order, Kind.SORT);
    }

    /** Gives rows without an order that of some fields which tell them apart. */
    public Ordered identifiedBy(List<Field> fields) {
        return unordered().preceded(fields.stream().map(Ordered::ascending).toList(), Kind.OTHER);
    }

    private Ordered preceded(List<SortKey> order, Kind kind) {
        Set<Field> seen = new HashSet<>();
        List<Key> all = Stream.concat(order.stream().map(key -> new Key(key, kind, source)), keys.stream())
                .map(key -> new Key(key.sort(), key.kind(), source))
                .filter(key -> seen.add(key.field()))
                .toList();
        return new Ordered(rows, all, tiesAsStored, source);
    }

    /** Numbers the rows if their order depends on where they lie, so that they may be moved. */
    public Ordered pinned(Stages stages) {
        if (!tiesAsStored) {
            return after(withKeys());
        }
        Field position = stages.fields().fresh("position");
        boolean isDivided = rows.partitions() > 1;
        Fragment numbered = withKeys()
                .extend(Map.of(
                        position,
                        Expression.text(
                                isDivided
                                        ? "(" + Summaries.TASK.sql() + " << " + ROW_BITS + ") + " + ROW_NUMBER
                                        : ROW_NUMBER)));
        Key key = new Key(
                ascending(position), isDivided ? Kind.POSITION : Kind.OTHER, source, rows.partitions(), List.of());
        return new Ordered(
                isDivided || rows.determinism() != Determinism.SAME_ORDER
                        ? numbered.byOrder().guaranteeing(rows.guarantees())
                        : numbered,
                Stream.concat(keys.stream(), Stream.of(key)).toList(),
                false,
                source);
    }

    /** Moves the rows to where their order puts them. */
    public Ordered arranged(Stages stages) {
        if (keys.isEmpty()) {
            return this;
        }
        Sorts sorts = new Sorts(stages, tiesAsStored);
        Key first = keys.getFirst();
        Fragment sorted;
        if (first.divides(rows) || (first.kind() == Kind.POSITION && stages.hasStayed(first.field(), rows.inputs()))) {
            sorted = sorts.sortEach(withKeys(), sortKeys());
        } else if (first.kind() == Kind.POSITION && first.partitions() > 1) {
            sorted = sorts.sortBack(withKeys(), sortKeys(), first.partitions());
        } else {
            sorted = sorts.sort(withKeys(), sortKeys());
        }
        return of(sorted.keep(rows.fields()), true, source);
    }

    /** Arranges the rows, and counts them from 1 in a field. The numbers do not depend on the partitions. */
    public Ordered counted(Stages stages, Field number) {
        Ordered arranged = arranged(stages);
        if (arranged.rows.partitions() == 1) {
            return arranged.after(arranged.rows
                    .extend(Map.of(number, Expression.text(ROW_NUMBER)))
                    .byOrder());
        }
        Fragment repeatable = Summaries.repeatable(stages, arranged.rows);
        Summaries summaries = new Summaries(stages, repeatable);
        String before = summaries.total(Summaries.Extent.BEFORE, "count(*)");
        Field local = stages.fields().fresh("local");
        return arranged.after(summaries
                .attachTo(repeatable.extend(Map.of(local, Expression.text(ROW_NUMBER))))
                .keep(repeatable.fields())
                .extend(Map.of(number, Expression.text(before + " + " + local.sql())))
                .byOrder());
    }

    private static SortKey ascending(Field field) {
        return new SortKey(Expression.of(field), false, false);
    }
}
