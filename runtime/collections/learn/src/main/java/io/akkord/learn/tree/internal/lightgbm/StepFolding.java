package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.Transform;
import io.akkord.learn.prepare.internal.fitted.Filling;
import io.akkord.learn.prepare.internal.fitted.Scaling;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/** Moves scaling and imputation into the splits of trees, so that they predict exactly the same from raw features. */
public final class StepFolding {

    private StepFolding() {}

    /** Returns nothing if there is a step or a split of another kind. */
    public static Optional<List<Tree>> fold(List<Transform> steps, List<Tree> trees) {
        boolean isPossible = steps.stream().allMatch(step -> step instanceof Scaling || step instanceof Filling)
                && trees.stream()
                        .allMatch(tree -> IntStream.range(0, tree.splits()).allMatch(tree::isPlain));
        return isPossible
                ? Optional.of(trees.stream().map(tree -> fold(steps, tree)).toList())
                : Optional.empty();
    }

    private static Tree fold(List<Transform> steps, Tree tree) {
        double[] thresholds = new double[tree.splits()];
        byte[] decisions = new byte[tree.splits()];
        for (int split = 0; split < thresholds.length; split++) {
            int feature = tree.features()[split];
            thresholds[split] = largestUpTo(tree.thresholds()[split], raw -> prepare(steps, feature, raw));
            decisions[split] = Tree.decision(tree.goesLeft(split, prepare(steps, feature, Double.NaN)));
        }
        return tree.withSplits(tree.features(), thresholds, decisions);
    }

    private static double prepare(List<Transform> steps, int feature, double raw) {
        double value = raw;
        for (Transform step : steps) {
            value = step instanceof Scaling scaling
                    ? scaling.scale(feature, value)
                    : ((Filling) step).fill(feature, value);
        }
        return value;
    }

    /** Inverts a rising function by bisection over all doubles, because a formula would round differently than the function. */
    private static double largestUpTo(double threshold, DoubleUnaryOperator function) {
        long above = Double.doubleToLongBits(Double.POSITIVE_INFINITY) + 1;
        long below = 1 - above;
        while (below + 1 < above) {
            long middle = (below & above) + ((below ^ above) >> 1);
            if (function.applyAsDouble(numberAt(middle)) <= threshold) {
                below = middle;
            } else {
                above = middle;
            }
        }
        return numberAt(below);
    }

    private static double numberAt(long rank) {
        return rank < 0 ? -Double.longBitsToDouble(-rank) : Double.longBitsToDouble(rank);
    }
}
