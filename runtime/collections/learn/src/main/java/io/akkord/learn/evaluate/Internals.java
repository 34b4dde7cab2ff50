package io.akkord.learn.evaluate;

import io.akkord.learn.evaluate.internal.EvaluateAccess;
import java.util.List;

/** Found by name through {@link io.akkord.api.internal.Access}. */
final class Internals implements EvaluateAccess {

    @Override
    public List<Double> defined(Scorer scorer, List<Double> scores) {
        return Scoring.defined(scorer, scores);
    }
}
