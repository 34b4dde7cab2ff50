package io.akkord.learn.cluster.internal.lloyd;

import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.fitting.Interrupts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The first centres, after k-means|| (Bahmani and others, 2012): each of a few passes draws rows by weight times the squared distance from
 * those drawn before; one more weighs them by the rows that they stand for; greedy k-means++ picks among them. So a small cluster far
 * from the rest is found, which a uniform sample would miss.
 */
public record Seeding(int clusters, long seed) {
    private static final int PASSES = 5;

    public Task<Rows> centres(Dataset data) {
        List<Task<Examples>> partitions = data.sparseTasks();
        Task<Rows> drawn = Task.literal(Rows.of(0, data.layout().width(), new double[0]));
        for (int pass = 0; pass < PASSES; pass++) {
            List<Task<WeightedSample>> lotteries = new ArrayList<>();
            long first = 0;
            for (int i = 0; i < partitions.size(); i++) {
                WeightedSample.Rules rules = new WeightedSample.Rules(2 * clusters, StableHash.draw(seed, pass), first);
                lotteries.add(Task.combine(WeightedSample::of, Task.literal(rules), drawn, partitions.get(i)));
                first += data.partitions().get(i).count();
            }
            drawn = Task.combine(
                            WeightedSample::after, Task.reduce(lotteries, Pull.FAN_IN, WeightedSample::plus), drawn)
                    .checkpointed();
        }
        Task<Rows> all = drawn;
        List<Task<Pull>> pulls = partitions.stream()
                .map(each -> Task.combine(Pull::of, all, each))
                .toList();
        return Task.combine(Seeding::pick, Task.literal(this), all, Task.reduce(pulls, Pull.FAN_IN, Pull::plus));
    }

    /** If too few are different, some repeat, and the iteration finds other places for them. */
    public Rows pick(Rows drawn, Pull pull) {
        int tries = 2 + (int) StrictMath.log(clusters);
        int[] picked = new int[clusters];
        picked[0] = drawBy(pull.weights(), 0);
        double[] costs = costs(drawn, pull, picked[0]);
        for (int i = 1; i < clusters; i++) {
            double[] before = costs;
            double least = Double.POSITIVE_INFINITY;
            for (int attempt = 0; attempt < tries; attempt++) {
                int row = drawBy(before, (long) i * tries + attempt);
                double[] after = costs(drawn, pull, row);
                Arrays.setAll(after, other -> Math.min(after[other], before[other]));
                double sum = DoubleStream.of(after).sum();
                if (sum < least) {
                    least = sum;
                    costs = after;
                    picked[i] = row;
                }
            }
        }
        return drawn.pick(picked).dense();
    }

    private static double[] costs(Rows drawn, Pull pull, int centre) {
        Interrupts.check();
        return IntStream.range(0, drawn.count())
                .mapToDouble(row -> pull.weights()[row] * drawn.squaredDistance(row, drawn, centre))
                .toArray();
    }

    private int drawBy(double[] chances, long draw) {
        long own = StableHash.draw(StableHash.draw(seed, PASSES), draw);
        return IntStream.range(0, chances.length)
                .mapToObj(row -> Map.entry(row, WeightedSample.ticket(own, row, chances[row])))
                .min(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }
}
