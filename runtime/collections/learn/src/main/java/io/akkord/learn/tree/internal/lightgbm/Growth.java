package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.internal.fitting.Require;
import java.util.OptionalDouble;

/**
 * How far a tree grows.
 *
 * @param featureShare empty to leave it to the learner
 */
public record Growth(int depth, int leaves, int leafRows, OptionalDouble featureShare) {

    /** LightGBM's limit. */
    public static final int MOST_LEAVES = 1 << 17;

    public Growth {
        Require.atLeast("the depth of a tree", depth, 1);
        Require.within("the number of leaves", leaves, 2, MOST_LEAVES);
        Require.atLeast("the number of rows in a leaf", leafRows, 1);
        featureShare.ifPresent(share -> Require.share("the share of features", share));
    }

    /** Of any depth. */
    public static Growth of(int leaves, int leafRows) {
        return new Growth(MOST_LEAVES, leaves, leafRows, OptionalDouble.empty());
    }

    public Growth withDepth(int value) {
        return new Growth(value, leaves, leafRows, featureShare);
    }

    public Growth withLeaves(int value) {
        return new Growth(depth, value, leafRows, featureShare);
    }

    public Growth withLeafRows(int value) {
        return new Growth(depth, leaves, value, featureShare);
    }

    public Growth withFeatureShare(double value) {
        return new Growth(depth, leaves, leafRows, OptionalDouble.of(value));
    }

    public Growth unlessGiven(double share) {
        return withFeatureShare(featureShare.orElse(share));
    }

    /** All but the rows of a leaf. LightGBM sets memory aside for each leaf that it may grow, so it is told no more than can be. */
    public String parameters(int rows) {
        int possible = (int) Math.max(2, Math.min(Math.min(leaves, rows), Math.pow(2, depth)));
        return "max_depth=" + depth + " num_leaves=" + possible + " feature_fraction_bynode="
                + featureShare.orElseThrow();
    }
}
