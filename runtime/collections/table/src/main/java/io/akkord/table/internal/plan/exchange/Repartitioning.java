package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.stage.Input;
import io.akkord.table.internal.stage.Slice;
import io.akkord.table.internal.stage.StageSizes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Moves rows into other partitions, because the user asks for it or because a write would make too many files. */
public record Repartitioning(Stages stages) {
    /** With many more buckets than tasks, few small keys share the bucket of a large one and are divided with it. */
    private static final int BUCKETS_OF_TASK = 8;

    /** A bucket is divided if it exceeds the share of so many tasks, which is about twice the nominal size of a partition. */
    private static final int LARGEST_FILE = 4;

    /** Returns exactly so many partitions. Without keys, the rows are dealt out in turn. */
    public Fragment into(int partitions, Fragment rows, List<Expression> keys) {
        if (partitions == 1 || !keys.isEmpty()) {
            return stages.hash(rows, keys, partitions);
        }
        Field turn = stages.fields().fresh("turn");
        Fragment numbered = rows.extend(Map.of(turn, Expression.text("row_number() OVER () + " + Summaries.TASK.sql())))
                .byOrder();
        return stages.exchange(numbered.keep(rows.fields()), turn.sql() + " % " + partitions, partitions);
    }

    /**
     * Gives each value of the keys to one task, unless it has too many rows for one file. The rows are divided into buckets by
     * the hash of their keys and measured. Small buckets then share a task, and a large one is divided by its writers. The rows
     * of a value keep their order. Without measurements nothing is moved, because one task might get nearly all rows.
     */
    public Fragment forFiles(Fragment rows, List<Expression> keys) {
        if (rows.spread().keepsTogether(keys) || isInFoldersOf(keys, rows) || !stages.isAdaptive()) {
            return rows;
        }
        if (stages.fitsOneTask(rows.mostBytes())) {
            return stages.gather(rows);
        }
        int tasks = Math.max(stages.readersFor(List.of(rows)), rows.partitions());
        Exchange written = Exchange.write(
                stages, new Exchanges.Side(rows, keys), Math.min(Stages.MOST_BUCKETS, BUCKETS_OF_TASK * tasks));
        Exchange measured =
                new Exchanges(stages).widened(List.of(written)).getFirst().measured();
        Fragment byBucket = measured.readBy(measured.buckets());
        return measured.sizes()
                .map(sizes -> measured.read(slices(sizes, stages.readersFor(List.of(byBucket)))))
                .orElseGet(measured::undone);
    }

    /** Whether the keys are the outermost folders of the only source, so that each value lies in neighbouring partitions. */
    private static boolean isInFoldersOf(List<Expression> keys, Fragment rows) {
        List<Field> fields = Expression.fieldsOf(keys);
        if (rows.inputs().size() != 1 || !rows.guarantees().pathFields().containsAll(fields)) {
            return false;
        }
        Input source = rows.inputs().getFirst();
        int firstKey = source.origin().columns().size() - source.origin().pathColumns();
        return source.picks().stream()
                .filter(pick -> fields.stream().anyMatch(field -> field.name().equals(pick.name())))
                .allMatch(pick -> pick.column() < firstKey + fields.size());
    }

    private static List<Slice> slices(StageSizes sizes, int tasks) {
        long share = 1 + sizes.rows() / tasks;
        Set<Integer> large = IntStream.range(0, sizes.buckets().size())
                .filter(bucket -> sizes.rowsIn(bucket) > LARGEST_FILE * share)
                .boxed()
                .sorted(Comparator.comparingLong(bucket -> -sizes.rowsIn(bucket)))
                .limit(Skew.MOST_EDGES / sizes.writers())
                .collect(Collectors.toSet());
        List<Slice> slices = new ArrayList<>();
        List<Integer> shared = new ArrayList<>();
        long rows = 0;
        for (int bucket = 0; bucket < sizes.buckets().size(); bucket++) {
            if (large.contains(bucket)) {
                slices.addAll(divided(sizes, bucket, LARGEST_FILE * share));
            } else if (sizes.rowsIn(bucket) > 0) {
                if (rows > 0 && rows + sizes.rowsIn(bucket) > share) {
                    slices.add(whole(shared, sizes));
                    shared.clear();
                    rows = 0;
                }
                shared.add(bucket);
                rows += sizes.rowsIn(bucket);
            }
        }
        if (!shared.isEmpty() || slices.isEmpty()) {
            slices.add(whole(shared.isEmpty() ? List.of(0) : shared, sizes));
        }
        return List.copyOf(slices);
    }

    private static Slice whole(List<Integer> buckets, StageSizes sizes) {
        return Slice.of(0, sizes.writers(), buckets.stream().mapToInt(Integer::intValue));
    }

    private static List<Slice> divided(StageSizes sizes, int bucket, long mostRows) {
        List<Slice> slices = new ArrayList<>();
        int first = 0;
        for (StageSizes.Run run : StageSizes.merged(sizes.buckets().get(bucket), mostRows)) {
            slices.add(Slice.of(first, run.endWriter(), IntStream.of(bucket)));
            first = run.endWriter();
        }
        return slices;
    }
}
