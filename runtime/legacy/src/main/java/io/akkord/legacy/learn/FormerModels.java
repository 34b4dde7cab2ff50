package io.akkord.legacy.learn;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Transform;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.linear.LinearModel;
import io.akkord.learn.linear.internal.solve.Descent;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.internal.fitted.Feature;
import io.akkord.learn.prepare.internal.fitted.WordCounts;
import io.akkord.learn.tree.TreeModel;
import io.akkord.learn.tree.internal.lightgbm.Tree;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The last operations of the trainings of release 0.2, which make their models. */
public final class FormerModels {

    private FormerModels() {}

    public static Model logisticModel(Dataset data, Descent end) {
        return new LinearModel(data.layout(), data.target(), end.coefficients(), end.intercepts(), true);
    }

    public static Model mean(Dataset data, List<double[]> planes) {
        double[] mean = new double[planes.get(0).length];
        Arrays.setAll(mean, at -> planes.stream().mapToDouble(each -> each[at]).sum() / planes.size());
        int coefficients = mean.length - Logits.outputs(data.target().classes().size());
        return new LinearModel(
                data.layout(),
                data.target(),
                Arrays.copyOf(mean, coefficients),
                Arrays.copyOfRange(mean, coefficients, mean.length),
                false);
    }

    public static Model joined(Dataset data, boolean isForest, List<List<Tree>> grown) {
        return new TreeModel(
                data.layout(),
                data.target(),
                isForest,
                grown.stream().flatMap(List::stream).toList());
    }

    public static Transform wordCounts(Dataset data, Feature text, int vocabulary, Frequencies seen) {
        return new WordCounts(
                data.layout(), text, WordCounts.requireAny(text, seen.mostFrequent(vocabulary)), Optional.empty());
    }
}
