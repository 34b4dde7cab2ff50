package io.akkord.learn.tree.internal.forest;

import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.internal.fitting.DatasetShards;
import io.akkord.learn.internal.fitting.IdleSlots;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.tree.internal.lightgbm.Growth;
import io.akkord.learn.tree.internal.lightgbm.Tree;
import io.akkord.learn.tree.internal.rows.Footprint;
import io.akkord.learn.tree.internal.rows.RowFile;
import io.akkord.learn.tree.internal.rows.RowSource;
import io.akkord.learn.tree.internal.rows.TreeTask;
import io.akkord.learn.tree.internal.rows.WorkerShare;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/** The graph of a random forest, in which each task grows a group of trees. A tree depends only on its number, the seed and the rows. */
public record ForestPlan(int trees, Growth growth, int outputs, long seed, Footprint footprint) {

    /** A rank and a distinct value; a sparse value has its row and its column instead of the latter. */
    private static final int VALUE_BYTES = 12;

    private static final int SPARSE_VALUE_BYTES = 20;
    private static final int ROW_BYTES = 20;
    private static final int ROW_BYTES_OF_A_THREAD = 48;
    private static final int FEWEST_TREES_OF_A_TASK = 10;
    private static final int MOST_TREES_OF_A_TASK = 25;

    public static ForestPlan of(Dataset data, int trees, Growth growth, long seed) {
        double features = Footprint.storedPerRow(data) * (data.isSparse() ? SPARSE_VALUE_BYTES : VALUE_BYTES);
        return new ForestPlan(
                trees,
                growth,
                Logits.outputs(data.target().classes().size()),
                seed,
                new Footprint(data.count(), features + ROW_BYTES + ROW_BYTES_OF_A_THREAD, 0, 0));
    }

    /** Each task ranks all features first, so it takes more trees where a split looks at few of them. */
    public Task<List<List<Tree>>> tasks(Dataset data, Task<Integer> shards) {
        List<Task<RowFile>> files = RowFile.ofAll(data, data);
        int each = (int) Math.max(
                FEWEST_TREES_OF_A_TASK,
                Math.min(MOST_TREES_OF_A_TASK, 1 / growth.featureShare().orElseThrow()));
        int groups = (int) DatasetShards.needed(trees, each);
        Task<Group> whole = Task.combine(ForestPlan::allTrees, Task.literal(this), shards);
        return Task.gather(IntStream.range(0, groups)
                .mapToObj(index ->
                        TreeTask.of(Task.combine(Group::part, whole, Task.literal(index), Task.literal(groups)), files))
                .toList());
    }

    public Group allTrees(int shards) {
        return new Group(this, shards, 0, trees);
    }

    /** Returns the first tree of one of so many nearly equal parts of the forest. */
    private int firstOf(int part, int parts) {
        return (int) ((long) trees * part / parts);
    }

    /** The trees with the numbers from one up to another. */
    public record Group(ForestPlan plan, int shards, int from, int to) implements TreeTask.Job<List<Tree>> {

        public Group part(int index, int groups) {
            return new Group(plan, shards, plan.firstOf(index, groups), plan.firstOf(index + 1, groups));
        }

        @Override
        public List<Tree> run(List<RowFile> files) {
            List<Tree> grown = new ArrayList<>();
            for (int shard = 0; shard < shards; shard++) {
                int first = Math.max(from, plan.firstOf(shard, shards));
                int count = Math.min(to, plan.firstOf(shard + 1, shards)) - first;
                if (count > 0) {
                    RowSource rows = RowSource.of(files).shard(shard, shards, plan.seed);
                    grown.addAll(WorkerShare.current()
                            .withMemory(plan.footprint.bytes(shards), () -> plan.grow(rows, first, count)));
                }
            }
            return grown;
        }
    }

    private List<Tree> grow(RowSource rows, int first, int count) {
        WorkerShare worker = WorkerShare.current();
        IntSupplier threads = () -> worker.threads((long) rows.count() * ROW_BYTES_OF_A_THREAD);
        RankedRows ranked = new RankedRows(rows, threads);
        Tree[] grown = new Tree[count];
        IdleSlots.forEach(count, threads, () -> {
            TreeGrower grower = new TreeGrower(ranked, growth, outputs);
            return index -> grown[index] = grower.grow(StableHash.draw(seed, (long) first + index));
        });
        return List.of(grown);
    }
}
