package io.akkord.learn.network;

import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Examples;
import java.util.List;

/**
 * Passes over one pile, each in another random order and in batches of nearly one size. With one shard a task takes many steps. With
 * more, a step is a task for each shard, a tree that adds their gradients in a fixed order, and an update. For workers.
 *
 * @param done how many steps of all passes are
 */
@WorkerCallable
record Visit(long seed, int passes, long done) {
    private static final int FAN_IN = 4;
    private static final int CHECKPOINTS_A_GROWTH = 16;
    private static final int SHARDS_A_GROWTH = 256;

    Task<TrainingState> task(Task<Examples> pile, Task<TrainingState> before) {
        return Task.flatMap(Visit::rest, Task.literal(this), pile, before);
    }

    /** The steps that are not done. */
    public Task<TrainingState> rest(Examples pile, TrainingState progress) {
        Plan plan = progress.plan();
        int shards = plan.network().shards();
        long all = (long) passes * batches(plan, pile);
        long stretch = plan.stepsBetweenCheckpoints();
        long end = Math.min(all, done + (shards == 1 ? stretch * CHECKPOINTS_A_GROWTH : SHARDS_A_GROWTH / shards));
        Task<Examples> given = Task.literal(pile);
        Task<TrainingState> last = Task.literal(progress);
        for (long from = done; from < end; from += stretch) {
            long count = Math.min(stretch, end - from);
            if (shards == 1) {
                last = Task.combine(Visit::steps, Task.literal(at(from)), Task.literal(count), given, last)
                        .withOptions(plan.options(count));
            } else {
                for (long step = from; step < from + count; step++) {
                    last = step(batch(plan, pile, step).cut(shards), plan.options(1), given, last);
                }
            }
            last = last.checkpointed();
        }
        return end == all ? last : at(end).task(given, last);
    }

    private static Task<TrainingState> step(
            List<Shard> shards, TaskOptions options, Task<Examples> pile, Task<TrainingState> before) {
        Task<Weights> weights = before.map(TrainingState::weights);
        List<Task<Gradient>> gradients = shards.stream()
                .map(shard -> Task.combine(Shard::gradient, Task.literal(shard), pile, weights)
                        .withOptions(options))
                .toList();
        return Task.combine(TrainingState::after, before, Task.reduce(gradients, FAN_IN, Gradient::plus));
    }

    /** After so many more steps. */
    public TrainingState steps(long count, Examples pile, TrainingState before) throws InterruptedException {
        Plan plan = before.plan();
        TrainingState progress = before.copy();
        try (Backpropagation backwards = new Backpropagation(plan)) {
            for (long step = done; step < done + count; step++) {
                if (Thread.interrupted()) {
                    throw new InterruptedException("the training was interrupted");
                }
                Batch batch = batch(plan, pile, step).read(plan, pile);
                progress =
                        progress.advance(backwards.gradient(progress.weights().values(), batch));
            }
        }
        return progress;
    }

    private Visit at(long step) {
        return new Visit(seed, passes, step);
    }

    private static int batches(Plan plan, Examples pile) {
        return (pile.count() - 1) / plan.network().batch() + 1;
    }

    private Shard batch(Plan plan, Examples pile, long step) {
        int batches = batches(plan, pile);
        int from = (int) (step % batches * pile.count() / batches);
        int to = (int) ((step % batches + 1) * pile.count() / batches);
        return new Shard(StableHash.draw(seed, step / batches), from, to, to - from);
    }
}
