package io.akkord.learn.evaluate;

import io.akkord.learn.data.LearnException;
import java.util.Optional;

/** A metric that the sums of an evaluation do not give. It is computed from the rows, if it is named when the evaluation is made. */
sealed interface RowScorer extends Scorer permits MeanLoss, CustomScorer {

    @Override
    default double of(Evaluation evaluation) {
        return evaluation
                .scores()
                .flatMap(scores -> Optional.ofNullable(scores.get(toString())))
                .orElseThrow(
                        () -> new LearnException(
                                this
                                        + " was not computed; give it as a further argument to Evaluation.of or CrossValidation.of, and do not pool the evaluations"));
    }
}
