package io.akkord.learn.evaluate;

import io.akkord.learn.data.Target;

/** A metric of one class against the rest. It is NaN if no row has the class, where even a perfect model would score 0. */
record ClassScorer(Measure measure, String label) implements Scorer {

    enum Measure {
        PRECISION("precision"),
        RECALL("recall"),
        F1("F1"),
        AVERAGE_PRECISION("average precision");

        final String title;

        Measure(String title) {
            this.title = title;
        }
    }

    @Override
    public double of(Evaluation evaluation) {
        requireFit(evaluation.target());
        if (evaluation.confusion().actual(evaluation.target().indexOf(label)) == 0) {
            return Double.NaN;
        }
        return switch (measure) {
            case PRECISION -> evaluation.confusion().precision(label);
            case RECALL -> evaluation.confusion().recall(label);
            case F1 -> evaluation.confusion().f1(label);
            case AVERAGE_PRECISION ->
                evaluation.curves(this).get(evaluation.target().indexOf(label)).averagePrecision();
        };
    }

    @Override
    public double merit(double score) {
        return score;
    }

    @Override
    public void requireFit(Target target) {
        target.indexOf(label);
    }

    @Override
    public String toString() {
        return measure.title + " of " + label;
    }
}
