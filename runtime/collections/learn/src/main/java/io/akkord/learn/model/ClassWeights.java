package io.akkord.learn.model;

import io.akkord.api.Task;
import io.akkord.learn.data.ClassWeighting;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * A learner whose training rows count more or less by their class. The factors multiply the rows' own weights. They do not affect
 * evaluations.
 *
 * @param isBalanced whether all classes are first given the same total weight, computed from the rows of each training
 * @param weights the factors of classes by name; the others have 1
 */
public record ClassWeights(Learner learner, boolean isBalanced, Map<String, Double> weights) implements Learner {

    public ClassWeights {
        weights = Collections.unmodifiableMap(new TreeMap<>(weights));
        weights.forEach((label, weight) -> {
            if (!(weight > 0 && Double.isFinite(weight))) {
                throw new LearnException(
                        "the weight of the class \"" + label + "\" is " + weight + "; give a finite number above 0");
            }
        });
    }

    /** Gives all classes the same total weight, and keeps the weight of all rows together. */
    public static ClassWeights balanced(Learner learner) {
        return new ClassWeights(learner, true, Map.of());
    }

    public static ClassWeights of(Learner learner, Map<String, Double> weights) {
        return new ClassWeights(learner, false, weights);
    }

    /** Sets the factor of one class. */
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

    /** For workers. */
    public Dataset weigh(Dataset data, double[] totals) {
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

    /** For workers. */
    public Task<Model> learn(Dataset weighted) {
        return learner.fit(weighted);
    }
}
