package io.akkord.learn.internal.fitting;

import io.akkord.api.Task;
import io.akkord.api.internal.GraphFeature;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.internal.compat.FormerTrainings;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Keeps trainings of releases 0.2 and 0.3 on the algorithms that they began with. */
public final class FormerLearners {

    private static final System.Logger LOG = System.getLogger(FormerLearners.class.getName());
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private FormerLearners() {}

    /** Returns the training that release 0.2 built. */
    public static Task<Model> fit(Learner learner, Dataset data) {
        return FormerTrainings.of(learner, data);
    }

    /**
     * Returns a training that keeps the meaning of its options in the graphs of release 0.3.
     *
     * @param stored the learner without the {@linkplain UnsetOption#explicit explicit values}, which that release lacks
     */
    public static Task<Model> withStoredOptions(Task<Model> present, Learner learner, Learner stored, Dataset data) {
        return learner.equals(stored) ? present : present.before(GraphFeature.EXPLICIT_OPTIONS, () -> stored.fit(data));
    }

    /**
     * Returns the present training, which {@linkplain Task#before supersedes} the former one.
     *
     * @param learner its name for the log, as in "a forest"
     */
    public static Task<Model> superseded(String learner, Task<Model> present, Supplier<Task<Model>> former) {
        return present.before(GraphFeature.REVISED_LEARNERS, () -> {
            if (REPORTED.add(learner)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        learner + " uses the less accurate algorithm of release 0.2 if that release began"
                                + " the training, or if the version of the cluster had not been raised then");
            }
            return former.get();
        });
    }
}
