package io.akkord.learn.network;

import io.akkord.api.StableHash;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.Shuffle;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Some or all rows of a batch: a stretch of a random order of a pile. For workers.
 *
 * @param seed of the order, and of what is drawn for each row
 * @param batch how many rows the whole batch has
 */
@WorkerCallable
record Shard(long seed, int from, int to, int batch) {

    public Gradient gradient(Examples pile, Weights weights) {
        try (Backpropagation backwards = new Backpropagation(weights.plan())) {
            return backwards.gradient(weights.values(), read(weights.plan(), pile));
        }
    }

    /** Into so many, or one for each row if these are fewer. */
    List<Shard> cut(int most) {
        long rows = (long) to - from;
        int count = (int) Math.min(most, rows);
        return IntStream.range(0, count)
                .mapToObj(i ->
                        new Shard(seed, from + (int) (i * rows / count), from + (int) ((i + 1) * rows / count), batch))
                .toList();
    }

    Batch read(Plan plan, Examples pile) {
        Batch read = unaugmented(plan, pile);
        plan.network().augmentation().ifPresent(each -> each.apply(read, plan.shape()));
        return read;
    }

    /** Returns the rows as dense ones, whether or not they are stored as such. */
    Batch unaugmented(Plan plan, Examples pile) {
        int count = to - from;
        Rows rows = pile.rows();
        int width = rows.width();
        Batch read = new Batch(new float[count * width], new float[count], new float[count], new long[count]);
        Shuffle order = new Shuffle(pile.count(), seed);
        Totals totals = plan.totals();
        double center = plan.hasClasses() ? 0 : totals.mean();
        double unit = plan.hasClasses() ? 1 : totals.deviation();
        // Not by the weights of this batch: the lighter rows of a light batch would count as much as heavy ones.
        double share = totals.rows() / totals.weight() / batch;
        double[] numbers = rows.values();
        for (int i = 0; i < count; i++) {
            int row = (int) order.place((long) from + i);
            int start = rows.start(row);
            int end = rows.start(row + 1);
            for (int at = start; at < end; at++) {
                read.features()[i * width + (rows.isSparse() ? rows.column(at) : at - start)] = (float) numbers[at];
            }
            read.labels()[i] = (float) ((pile.labels()[row] - center) / unit);
            read.shares()[i] = (float) (pile.weight(row) * share);
            read.seeds()[i] = StableHash.draw(seed, row);
        }
        return read;
    }
}
