package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Split;
import io.akkord.learn.internal.fitting.DatasetShards;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.tree.internal.rows.Footprint;
import io.akkord.learn.tree.internal.rows.RowFile;
import io.akkord.learn.tree.internal.rows.TreeTask;
import io.akkord.learn.tree.internal.rows.WorkerShare;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The graph of boosting. A stretch of rounds is one checkpointed task, which reads all partitions. Between two stretches, a task for
 * each partition adds the new trees to the scores of its rows.
 *
 * @param categorical the columns that hold codes of categories
 * @param patience is 0 without early stopping
 */
public record BoostingPlan(
        int rounds,
        double rate,
        Growth growth,
        BoostingLoss loss,
        List<Integer> categorical,
        int patience,
        long seed,
        Footprint footprint) {

    /** It is LightGBM's default. Wide rows give a smaller sample, which takes 12 bytes a value. */
    private static final int SAMPLE_ROWS = 200_000;

    private static final int SAMPLE_VALUES = 32 << 20;

    /** Label, weight, gradients in the order of a leaf, and three indices. */
    private static final int ROW_BYTES = 28;

    /** Two scores, a gradient and a hessian. */
    private static final int OUTPUT_BYTES = 24;

    private static final int SPARSE_VALUE_BYTES = 12;

    /** So many values times trees take about ten seconds, beside which it does not matter that the next task bins the rows again. */
    private static final double WORK_OF_A_TASK = 2e9;

    /** Keeps the graph within what one task may return. */
    private static final int MOST_SCORING_TASKS = 2000;

    private static final int MOST_STRETCHES = 1000;

    /** @param count the training and the validation rows */
    public static Footprint footprint(Dataset data, long count, BoostingLoss loss) {
        double values = Footprint.storedPerRow(data);
        double bins = values * (data.isSparse() ? SPARSE_VALUE_BYTES : 1);
        return new Footprint(
                count,
                bins + ROW_BYTES + (double) OUTPUT_BYTES * loss.outputs(),
                (int) Math.clamp(SAMPLE_VALUES / values, 1, SAMPLE_ROWS),
                values * (Double.BYTES + Integer.BYTES));
    }

    /** Returns how many trees of this data are worth a task. */
    public static int treesOfATask(Dataset data) {
        return (int) (WORK_OF_A_TASK / Math.max(1e5, data.count() * (Footprint.storedPerRow(data) + 10)));
    }

    /** @param stretch the most trees of one task */
    public Task<List<BoostedRounds>> tasks(Dataset data, Optional<Split> split, int stretch, Task<Integer> shards) {

        List<Task<RowFile>> files =
                new ArrayList<>(RowFile.ofAll(data, split.map(Split::training).orElse(data)));
        Task<Rounds> whole =
                Task.combine(BoostingPlan::allRounds, Task.literal(this), shards, Task.literal(files.size()));
        split.ifPresent(rows -> files.addAll(RowFile.ofAll(data, rows.test())));
        int stretches = (int) Math.min(
                DatasetShards.needed(rounds, Math.max(1, stretch / loss.outputs())),
                Math.min(MOST_STRETCHES, 1 + MOST_SCORING_TASKS / files.size()));
        List<Task<BoostedRounds>> all = new ArrayList<>();
        for (int index = 0; index < stretches; index++) {
            Task<BoostedRounds> before = index == 0 ? Task.literal(BoostedRounds.NONE) : all.get(index - 1);
            Task<BoostedRounds> grown = TreeTask.of(
                    Task.combine(Rounds::part, whole, Task.literal(index), Task.literal(stretches), before), files);
            files.replaceAll(file -> Task.combine(BoostedRounds::score, grown, file, Task.literal(loss.outputs())));
            all.add(grown);
        }
        return Task.gather(all);
    }

    public Rounds allRounds(int shards, int trainingFiles) {
        return new Rounds(this, shards, trainingFiles, 0, rounds, BoostedRounds.NONE.curve());
    }

    /** Returns the first round of one of so many nearly equal parts of the training. */
    int firstOf(int part, int parts) {
        return (int) ((long) rounds * part / parts);
    }

    /** Returns the trees and losses of the model, which early stopping ends at its best round. */
    public BoostedRounds join(List<BoostedRounds> stretches) {
        LearningCurve curve = stretches.getLast().curve();
        List<Tree> trees =
                stretches.stream().flatMap(stretch -> stretch.trees().stream()).toList();
        int kept = patience > 0 ? curve.kept() : trees.size() / loss.outputs() - 1;
        return new BoostedRounds(
                trees.subList(0, (kept + 1) * loss.outputs()),
                new LearningCurve(curve.training(), curve.validation(), kept));
    }

    /**
     * The rounds from one up to another.
     *
     * @param trainingFiles so many files have training rows, and those after them have validation rows
     */
    public record Rounds(BoostingPlan plan, int shards, int trainingFiles, int from, int to, LearningCurve before)
            implements TreeTask.Job<BoostedRounds> {

        public Rounds part(int index, int stretches, BoostedRounds last) {
            return new Rounds(
                    plan,
                    shards,
                    trainingFiles,
                    plan.firstOf(index, stretches),
                    plan.firstOf(index + 1, stretches),
                    last.curve());
        }

        @Override
        public BoostedRounds run(List<RowFile> files) {
            return WorkerShare.current().withMemory(plan.footprint.bytes(shards), new BoostingRun(this, files)::run);
        }
    }
}
