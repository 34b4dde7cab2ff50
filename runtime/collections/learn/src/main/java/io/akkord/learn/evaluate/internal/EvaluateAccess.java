package io.akkord.learn.evaluate.internal;

import io.akkord.api.internal.Access;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.evaluate.Scorer;
import java.util.List;

/** The package-private members of {@code io.akkord.learn.evaluate} that other packages need. */
public interface EvaluateAccess {

    EvaluateAccess INSTANCE = Access.to(Evaluation.class, EvaluateAccess.class);

    List<Double> defined(Scorer scorer, List<Double> scores);
}
