package io.akkord.learn.evaluate;

import io.akkord.learn.data.Target;

/** The mean of the average precisions of the classes that the rows have. */
record MacroAveragePrecision() implements Scorer {

    @Override
    public double of(Evaluation evaluation) {
        return evaluation.curves(this).stream()
                .mapToDouble(Curve::averagePrecision)
                .filter(score -> !Double.isNaN(score))
                .average()
                .orElse(Double.NaN);
    }

    @Override
    public double merit(double score) {
        return score;
    }

    @Override
    public void requireFit(Target target) {
        Metric.requireKind(this, Target.Kind.CLASSES, target);
    }

    @Override
    public String toString() {
        return "macro average precision";
    }
}
