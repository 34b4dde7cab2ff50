package io.akkord.learn.evaluate;

import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Target;
import io.akkord.learn.model.Predictions;

/** A user's function of all labels and predictions. */
record CustomScorer(String name, boolean isLoss, Portable<Operation2<Examples, Predictions, Double>> function)
        implements RowScorer {

    @Override
    public double merit(double score) {
        return isLoss ? -score : score;
    }

    /** Only the function knows what it takes. */
    @Override
    public void requireFit(Target target) {}

    @Override
    public String toString() {
        return name;
    }
}
