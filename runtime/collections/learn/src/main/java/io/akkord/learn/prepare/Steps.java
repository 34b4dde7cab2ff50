package io.akkord.learn.prepare;

import io.akkord.learn.model.Learner;
import java.util.List;

/**
 * Represents a preprocessing pipeline that does not have a learner yet.
 *
 * @param all the steps in the order in which they are applied
 */
public record Steps(List<Preparation> all) {

    /** Creates a pipeline with an immutable copy of the steps. */
    public Steps {
        all = List.copyOf(all);
    }

    /**
     * Returns a learner that fits these steps and then the given learner. The fitted model accepts raw rows and is
     * saved with its steps.
     */
    public Learner then(Learner learner) {
        return all.isEmpty() ? learner : new PreparedLearner(all.getFirst(), rest().then(learner));
    }

    private Steps rest() {
        return new Steps(all.subList(1, all.size()));
    }
}
