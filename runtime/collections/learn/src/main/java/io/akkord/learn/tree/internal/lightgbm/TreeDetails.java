package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.util.Optional;

/**
 * What a model of trees has beyond its trees.
 *
 * @param shards into how many the training rows were divided
 */
public record TreeDetails(Objective objective, int shards, Optional<LearningCurve> curve) {

    public static TreeDetails usualFor(Target target, boolean isForest) {
        return new TreeDetails(Objective.usualFor(target, isForest), 1, Optional.empty());
    }

    public void write(ModelWriter out) {
        out.setting("objective", objective.text());
        out.setting("shards", shards);
        curve.ifPresent(losses -> out.setting("learningCurve", losses));
    }

    public static TreeDetails read(ModelReader in, boolean isForest) {
        if (!in.has("objective")) {
            return usualFor(in.target(), isForest);
        }
        Objective objective = new Objective(in.setting("objective", String.class));
        if (!objective.text().isEmpty()
                && objective.classes() != in.target().classes().size()) {
            throw new LearnException("the objective does not fit the classes");
        }
        return new TreeDetails(
                objective,
                in.setting("shards", Integer.class),
                in.has("learningCurve")
                        ? Optional.of(in.setting("learningCurve", LearningCurve.class))
                        : Optional.empty());
    }
}
