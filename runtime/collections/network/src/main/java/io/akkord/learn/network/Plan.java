package io.akkord.learn.network;

import io.akkord.api.TaskOptions;
import io.akkord.learn.data.Target;
import java.time.Duration;
import java.util.List;

/**
 * All that the tasks of a training know besides their rows and the weights; it is small. For workers.
 *
 * @param shape of one row
 * @param outputs one for each class, or one for a number. That is learnt with a mean of 0 and a deviation of 1, whatever its unit
 */
record Plan(Network network, List<Integer> shape, int outputs, Totals totals) {

    // Of a slow processor. They only say how steps are grouped into tasks, which changes no weight.
    private static final double SECONDS_A_CALL = 300e-6;
    private static final double SECONDS_A_WEIGHT = 5e-9;
    private static final double SECONDS_A_MULTIPLICATION = 0.3e-9;
    private static final double SECONDS_AN_AUGMENTATION = 100e-6;
    private static final double SECONDS_BETWEEN_CHECKPOINTS = 2;

    public Plan {
        shape = List.copyOf(shape);
    }

    static int outputs(Target target) {
        return Math.max(1, target.classes().size());
    }

    boolean hasClasses() {
        return outputs > 1;
    }

    Architecture architecture() {
        return Architecture.of(network.layers(), shape, outputs);
    }

    Loss loss() {
        return network.loss().orElse(hasClasses() ? Loss.crossEntropy() : Loss.squared());
    }

    /** Returns the factor that takes a loss of standardised labels back to the unit of the labels. */
    double lossUnit() {
        return switch (loss().kind()) {
            case CROSS_ENTROPY -> 1;
            case ABSOLUTE -> totals.deviation();
            case SQUARED, HUBER -> totals.deviation() * totals.deviation();
        };
    }

    /** How many rows all steps take together. */
    long rows() {
        return totals.rows() * network.epochs();
    }

    /** For one shard of a step, roughly. */
    double seconds() {
        Architecture architecture = architecture();
        double aRow = architecture.multiplications() * SECONDS_A_MULTIPLICATION
                + (network.augmentation().isPresent() ? SECONDS_AN_AUGMENTATION : 0);
        double rows = (double) Math.min(network.batch(), totals.rows()) / network.shards();
        return SECONDS_A_CALL + architecture.weights() * SECONDS_A_WEIGHT + rows * aRow;
    }

    int stepsBetweenCheckpoints() {
        return (int) Math.ceil(SECONDS_BETWEEN_CHECKPOINTS / seconds());
    }

    /** Those of a task that computes gradients for so many steps. */
    TaskOptions options(long steps) {
        TaskOptions timed = TaskOptions.DEFAULT.withExpectedRun(Duration.ofNanos((long) (seconds() * steps * 1e9)));
        return network.device() == Device.GPU ? timed.withResource("gpu", 1) : timed;
    }
}
