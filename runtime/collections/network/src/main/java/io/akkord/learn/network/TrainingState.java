package io.akkord.learn.network;

import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The state of a training between two steps. All that follows depends only on this state and the data. For workers.
 *
 * @param rows that the steps so far have taken
 * @param lossSum of the rows of this epoch so far, if the training records it
 */
@WorkerCallable
record TrainingState(Weights weights, Moments moments, long rows, Optional<Double> lossSum) {

    public TrainingState(Weights weights, Moments moments, long rows) {
        this(weights, moments, rows, Optional.empty());
    }

    public static TrainingState start(Network network, Dataset data, Totals totals) {
        Plan plan = new Plan(network, data.layout().shape(), Plan.outputs(data.target()), totals);
        float[] values = plan.architecture().firstWeights(network.seed());
        return new TrainingState(new Weights(plan, values), network.optimiser().start(values.length), 0);
    }

    /** After one more step. */
    public TrainingState after(Gradient gradient) {
        return copy().advance(gradient);
    }

    TrainingState copy() {
        return new TrainingState(new Weights(plan(), weights.values().clone()), moments.copy(), rows, lossSum);
    }

    /** Returns the same state with a new sum of losses. */
    TrainingState beginningEpoch() {
        return new TrainingState(weights, moments, rows, Optional.of(0.0));
    }

    /** As {@link #after}, but in its own arrays: this one is used up. */
    TrainingState advance(Gradient gradient) {
        if (!Double.isFinite(gradient.loss())) {
            throw diverged("the loss is " + gradient.loss() + " in step " + (moments.steps() + 1));
        }
        double done = (double) rows / plan().rows();
        Moments next = plan().network().optimiser().step(weights.values(), moments, gradient.values(), done);
        return new TrainingState(
                weights, next, rows + gradient.rows(), lossSum.map(sum -> sum + gradient.loss() * gradient.rows()));
    }

    /** A square that has overflown stops its weight for good, and no loss shows it. */
    void requireFinite() {
        for (float[] values : List.of(weights.values(), moments.second())) {
            if (!IntStream.range(0, values.length).allMatch(i -> Float.isFinite(values[i]))) {
                throw diverged("weights or their gradients are not finite after step " + moments.steps());
            }
        }
    }

    LearnException diverged(String what) {
        return new LearnException("the training diverges: " + what + "; use a learning rate below "
                + plan().network().optimiser().rate()
                + ", or features near 1, as by Prepare.scale() or Layer.scale(factor)");
    }

    Plan plan() {
        return weights.plan();
    }

    /** How many are done. */
    int epochs() {
        return (int) (rows / plan().totals().rows());
    }
}
