package io.akkord.learn.model;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.ClassWeighting;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Wraps a learner so that training rows are weighted by class, like {@code class_weight} in scikit-learn. Class weights
 * multiply the sample weights and do not affect evaluations.
 *
 * @param learner the wrapped learner, which must accept sample weights
 * @param isBalanced whether each training first gives all classes the same total weight
 * @param weights the factors by class name; unlisted classes have a factor of 1
 */
public record ClassWeights(Learner learner, boolean isBalanced, Map<String, Double> weights) implements Learner {

    /** Creates a weighted learner, requiring finite, positive factors. */
    public ClassWeights {
        weights = Collections.unmodifiableMap(new TreeMap<>(weights));
        weights.forEach((label, weight) -> {
            if (!(weight > 0 && Double.isFinite(weight))) {
                throw new LearnException(
                        "the weight of the class \"" + label + "\" is " + weight + "; give a finite number above 0");
            }
        });
    }

    /** Returns a learner that gives every class the same total weight while preserving the total weight of all rows. */
    public static ClassWeights balanced(Learner learner) {
        return new ClassWeights(learner, true, Map.of());
    }

    /** Returns a learner that multiplies the weight of each listed class by the given factor. */
    public static ClassWeights of(Learner learner, Map<String, Double> weights) {
        return new ClassWeights(learner, false, weights);
    }

    /** Returns a copy with the given factor for one class. */
    public ClassWeights withWeight(String label, double weight) {
        Map<String, Double> changed = new TreeMap<>(weights);
        changed.put(label, weight);
        return new ClassWeights(learner, isBalanced, changed);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.neededBy("a learner with class weights").labels(Target.Kind.CLASSES);
        weights.keySet().forEach(data.target()::indexOf);
        Task<ClassWeights> self = Task.literal(this);
        // As an argument of the growth, the dataset does not count towards its size.
        Task<Dataset> weighted =
                Task.combine(ClassWeights::weigh, self, Task.literal(data), ClassWeighting.totals(data));
        return Task.flatMap(ClassWeights::learn, self, weighted);
    }

    /** Applies the class weights to a dataset. */
    @WorkerCallable
    Dataset weigh(Dataset data, double[] totals) {
        double mean =
                DoubleStream.of(totals).filter(total -> total > 0).average().orElseThrow();
        List<String> classes = data.target().classes();
        return ClassWeighting.added(
                data,
                IntStream.range(0, totals.length)
                        .mapToObj(i -> weights.getOrDefault(classes.get(i), 1.0)
                                * (isBalanced && totals[i] > 0 ? mean / totals[i] : 1))
                        .toList());
    }

    /** Returns the training task of the wrapped learner. */
    @WorkerCallable
    Task<Model> learn(Dataset weighted) {
        return learner.fit(weighted);
    }
}
