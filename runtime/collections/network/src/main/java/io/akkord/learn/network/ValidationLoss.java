package io.akkord.learn.network;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import java.util.List;
import java.util.stream.IntStream;

/** The sum of the weighted losses of some validation rows, and the sum of their weights. */
@WorkerCallable
record ValidationLoss(double sum, double weight) {
    private static final int FAN_IN = 16;

    /** Each window grows its own tasks, so that any number of partitions stays within what one task may return. */
    static Task<ValidationLoss> task(Task<Dataset> data, Task<Dataset> rows, int windows, Task<Weights> weights) {
        return total(IntStream.range(0, windows)
                .mapToObj(index -> Task.combine(RowGroups::window, rows, Task.literal(index)))
                .map(window -> Task.flatMap(ValidationLoss::ofWindow, data, window, weights))
                .toList());
    }

    public static Task<ValidationLoss> ofWindow(Dataset data, Dataset window, Weights weights) {
        Task<Weights> given = Task.literal(weights);
        List<Task<Examples>> groups = new RowGroups(data, data.isSparse()).of(window, 0);
        long batches = window.count() / groups.size() / weights.plan().network().batch() + 1;
        return total(groups.stream()
                .map(group -> Task.combine(ValidationLoss::of, group, given)
                        .withOptions(weights.plan().options(batches)))
                .toList());
    }

    private static Task<ValidationLoss> total(List<Task<ValidationLoss>> parts) {
        return Task.reduce(parts, FAN_IN, ValidationLoss::plus);
    }

    public static ValidationLoss of(Examples group, Weights weights) throws InterruptedException {
        Plan plan = weights.plan();
        int rowsAtOnce = Math.max(1, plan.network().batch() / plan.network().shards());
        double sum = 0;
        try (Backpropagation network = new Backpropagation(plan)) {
            for (Shard batch : new Shard(0, 0, group.count(), 1).cut((group.count() - 1) / rowsAtOnce + 1)) {
                if (Thread.interrupted()) {
                    throw new InterruptedException("the validation was interrupted");
                }
                sum += network.loss(weights.values(), batch.unaugmented(plan, group));
            }
        }
        // A batch has its weights relative to the mean weight of the training rows.
        return new ValidationLoss(
                sum * plan.totals().weight() / plan.totals().rows(),
                Totals.of(group).weight());
    }

    public ValidationLoss plus(ValidationLoss other) {
        return new ValidationLoss(sum + other.sum, weight + other.weight);
    }
}
