package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.fitting.Interrupts;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.DoubleStream;

/**
 * A tree of decisions. Split 0 is the root, if there is a split. A child is a later split, or the complement ({@code ~}) of a leaf. The
 * arrays are shared, not copied: leave them alone.
 *
 * @param thresholds up to which a number goes left
 * @param decisions LightGBM's bits for where a missing number goes
 * @param values of the leaves
 * @param rows how many each leaf was fitted to
 * @param categories bit sets of the categories that go left; the threshold of a categorical split is an index among them
 * @param shares for a forest of more than two classes, the share of each class in each leaf, in place of the values
 */
public record Tree(
        int[] features,
        double[] thresholds,
        byte[] decisions,
        int[] left,
        int[] right,
        double[] gains,
        double[] values,
        int[] rows,
        Optional<List<int[]>> categories,
        Optional<Rows> shares) {

    static final int CATEGORICAL = 1;
    static final int MISSING_LEFT = 2;
    static final int ZERO_IS_MISSING = 4;
    static final int KNOWS_MISSING = 8;

    /** So many rows stay in the processor's cache while all trees pass. */
    private static final int BLOCK = 256;

    private static final int BLOCK_NUMBERS = 1 << 18;

    /** LightGBM takes a number up to this size for 0. */
    static final double ZERO = 1e-35f;

    public Tree(
            int[] features,
            double[] thresholds,
            byte[] decisions,
            int[] left,
            int[] right,
            double[] gains,
            double[] values,
            int[] rows) {
        this(features, thresholds, decisions, left, right, gains, values, rows, Optional.empty(), Optional.empty());
    }

    /** Returns a tree whose arrays have yet to be filled. */
    public static Tree allocate(int splits, Optional<Rows> shares) {
        return new Tree(
                new int[splits],
                new double[splits],
                new byte[splits],
                new int[splits],
                new int[splits],
                new double[splits],
                new double[splits + 1],
                new int[splits + 1],
                Optional.empty(),
                shares);
    }

    public static Tree leaf(double value, int rows) {
        Tree leaf = allocate(0, Optional.empty());
        leaf.values[0] = value;
        leaf.rows[0] = rows;
        return leaf;
    }

    /** Returns the bits of a numeric split that sends missing values to one side. */
    public static byte decision(boolean isMissingLeft) {
        return (byte) (KNOWS_MISSING | (isMissingLeft ? MISSING_LEFT : 0));
    }

    public int splits() {
        return features.length;
    }

    public int root() {
        return splits() == 0 ? ~0 : 0;
    }

    /** Says whether a split does nothing but compare a number that is not missing with its threshold. */
    boolean isPlain(int split) {
        return (decisions[split] & (CATEGORICAL | ZERO_IS_MISSING)) == 0;
    }

    /** It decides as LightGBM does, which takes a missing value for 0 unless the split has a side for it. */
    public boolean goesLeft(int split, double number) {
        if (isPlain(split) && !Double.isNaN(number)) {
            return number <= thresholds[split];
        }
        int decision = decisions[split];
        if ((decision & CATEGORICAL) != 0) {
            int[] set = categories.orElseThrow().get((int) thresholds[split]);
            int code = Double.isNaN(number) ? -1 : (int) number;
            return code >= 0 && code / Integer.SIZE < set.length && (set[code / Integer.SIZE] & (1 << code)) != 0;
        }
        if (Math.abs(number) > ZERO) {
            return number <= thresholds[split];
        }
        return (decision & (KNOWS_MISSING | ZERO_IS_MISSING)) == 0
                ? 0 <= thresholds[split]
                : (decision & MISSING_LEFT) != 0;
    }

    private int leafOf(double[] numbers, int first) {
        int node = root();
        while (node >= 0) {
            node = goesLeft(node, numbers[first + features[node]]) ? left[node] : right[node];
        }
        return ~node;
    }

    /** Adds the values of the trees to the scores of the rows, which may be sparse. The trees take the scores of a row in turn. */
    public static void addUp(List<Tree> trees, Rows rows, double[] scores) {
        int outputs = scores.length / rows.count();
        int width = rows.width();
        int block = Math.max(1, Math.min(Math.min(BLOCK, rows.count()), BLOCK_NUMBERS / width));
        double[] numbers = rows.isSparse() ? new double[block * width] : rows.values();
        for (int from = 0; from < rows.count(); from += block) {
            Interrupts.check();
            int to = Math.min(rows.count(), from + block);
            int skipped = rows.isSparse() ? from : 0;
            scatter(rows, from, to, numbers, true);
            for (int index = 0; index < trees.size(); index++) {
                Tree tree = trees.get(index);
                int output = index % outputs;
                for (int row = from; row < to; row++) {
                    tree.addLeaf(tree.leafOf(numbers, (row - skipped) * width), scores, row * outputs, output);
                }
            }
            scatter(rows, from, to, numbers, false);
        }
    }

    /** Puts the values of sparse rows into a dense block, or takes them out again. */
    private static void scatter(Rows rows, int from, int to, double[] block, boolean puts) {
        for (int row = from; rows.isSparse() && row < to; row++) {
            for (int at = rows.start(row), end = rows.start(row + 1); at < end; at++) {
                block[(row - from) * rows.width() + rows.column(at)] = puts ? rows.values()[at] : 0;
            }
        }
    }

    private void addLeaf(int leaf, double[] scores, int first, int output) {
        if (shares.isEmpty()) {
            scores[first + output] += values[leaf];
            return;
        }
        Rows all = shares.get();
        for (int at = all.start(leaf), end = all.start(leaf + 1); at < end; at++) {
            scores[first + all.column(at)] += all.values()[at];
        }
    }

    /** Returns a function that gives the number of rows below a child. */
    IntUnaryOperator rowsBelow() {
        int[] ofSplits = new int[splits()];
        IntUnaryOperator of = node -> node < 0 ? rows[~node] : ofSplits[node];
        for (int split = ofSplits.length - 1; split >= 0; split--) {
            ofSplits[split] = of.applyAsInt(left[split]) + of.applyAsInt(right[split]);
        }
        return of;
    }

    /** Returns a tree of the same shape and with the same leaves. */
    Tree withSplits(int[] newFeatures, double[] newThresholds, byte[] newDecisions) {
        return new Tree(newFeatures, newThresholds, newDecisions, left, right, gains, values, rows, categories, shares);
    }

    /** Sends missing values to the larger child where the training has seen none, instead of taking them for 0. */
    Tree withMissingToLargerChild() {
        IntUnaryOperator below = rowsBelow();
        byte[] chosen = decisions.clone();
        for (int split = 0; split < chosen.length; split++) {
            if ((chosen[split] & ~MISSING_LEFT) == 0) {
                chosen[split] = decision(below.applyAsInt(left[split]) > below.applyAsInt(right[split]));
            }
        }
        return withSplits(features, thresholds, chosen);
    }

    /** For labels that are so many times as large, whose loss is squared. */
    public Tree times(double factor) {
        return new Tree(
                features,
                thresholds,
                decisions,
                left,
                right,
                DoubleStream.of(gains).map(gain -> gain * factor * factor).toArray(),
                DoubleStream.of(values).map(value -> value * factor).toArray(),
                rows,
                categories,
                shares);
    }
}
