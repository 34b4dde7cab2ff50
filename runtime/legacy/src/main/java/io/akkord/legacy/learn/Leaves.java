package io.akkord.legacy.learn;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.tree.internal.lightgbm.Tree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills the leaves of a tree of a forest from its sample. LightGBM's text has one number in a leaf, so with more than two classes the
 * tree is given once for each, without the splits that make no difference to that class.
 *
 * <p>Nodes are numbered here with the splits first, and the leaves after them.
 */
final class Leaves {

    private final Tree tree;
    private final int splits;
    private final int outputs;
    private final double[] weights;
    private final int[] rows;

    /** For each output and node, of the weighted labels. */
    private final double[][] sums;

    /** For each split, the numbers next to its threshold. */
    private final double[] below;

    private final double[] above;

    Leaves(Tree tree, Examples pile, double[] sample) {
        this.tree = tree;
        splits = tree.splits();
        outputs = Logits.outputs(pile.classes().size());
        weights = new double[2 * splits + 1];
        rows = new int[weights.length];
        sums = new double[outputs][weights.length];
        below = new double[splits];
        above = new double[splits];
        Arrays.fill(below, Double.NEGATIVE_INFINITY);
        Arrays.fill(above, Double.POSITIVE_INFINITY);
        for (int row = 0; row < sample.length; row++) {
            if (sample[row] > 0) {
                add(pile, row, sample[row]);
            }
        }
        for (int split = splits - 1; split >= 0; split--) {
            addChildren(split);
        }
    }

    private void add(Examples pile, int row, double weight) {
        double[] numbers = pile.rows().numbers();
        int first = row * pile.rows().width();
        int child = tree.root();
        while (child >= 0) {
            double number = numbers[first + tree.features()[child]];
            if (tree.goesLeft(child, number)) {
                below[child] = number > below[child] ? number : below[child];
                child = tree.left()[child];
            } else {
                above[child] = number < above[child] ? number : above[child];
                child = tree.right()[child];
            }
        }
        int leaf = node(child);
        weights[leaf] += weight;
        rows[leaf]++;
        sums[outputs == 1 ? 0 : DataAccess.INSTANCE.stratum(pile, row)][leaf] +=
                outputs == 1 ? weight * pile.labels()[row] : weight;
    }

    private void addChildren(int split) {
        weights[split] = weights[left(split)] + weights[right(split)];
        rows[split] = rows[left(split)] + rows[right(split)];
        for (double[] sum : sums) {
            sum[split] = sum[left(split)] + sum[right(split)];
        }
    }

    /** One for each output. */
    List<Tree> trees() {
        return Stream.of(sums).map(this::pruned).toList();
    }

    private Tree pruned(double[] sum) {
        double[] means = IntStream.range(0, sum.length)
                .mapToDouble(node -> sum[node] / weights[node])
                .toArray();
        boolean[] differs = new boolean[sum.length];
        for (int split = splits - 1; split >= 0; split--) {
            int left = left(split);
            int right = right(split);
            differs[split] = rows[left] > 0
                    && rows[right] > 0
                    && (differs[left] || differs[right] || means[left] != means[right]);
        }
        List<Integer> kept = new ArrayList<>();
        List<Integer> leaves = new ArrayList<>();
        IntUnaryOperator keep = node -> {
            List<Integer> kind = differs[node] ? kept : leaves;
            kind.add(node);
            return differs[node] ? kept.size() - 1 : ~(leaves.size() - 1);
        };
        int[] left = new int[splits];
        int[] right = new int[splits];
        byte[] decisions = new byte[splits];
        (differs[0] ? kept : leaves).add(0);
        for (int i = 0; i < kept.size(); i++) {
            left[i] = keep.applyAsInt(left(kept.get(i)));
            right[i] = keep.applyAsInt(right(kept.get(i)));
            decisions[i] = tree.decisions()[kept.get(i)];
        }
        return new Tree(
                kept.stream().mapToInt(split -> tree.features()[split]).toArray(),
                kept.stream().mapToDouble(this::threshold).toArray(),
                Arrays.copyOf(decisions, kept.size()),
                Arrays.copyOf(left, kept.size()),
                Arrays.copyOf(right, kept.size()),
                kept.stream().mapToDouble(split -> gain(split, means)).toArray(),
                leaves.stream().mapToDouble(node -> means[node]).toArray(),
                leaves.stream().mapToInt(node -> rows[node]).toArray());
    }

    /** Halfway between the two sides, where LightGBM has the edge of a bin right beside one of them. */
    private double threshold(int split) {
        double middle = below[split] / 2 + above[split] / 2;
        return below[split] < middle && middle < above[split] ? middle : tree.thresholds()[split];
    }

    private double gain(int split, double[] means) {
        double difference = means[left(split)] - means[right(split)];
        return weights[left(split)] * weights[right(split)] / weights[split] * difference * difference;
    }

    private int left(int split) {
        return node(tree.left()[split]);
    }

    private int right(int split) {
        return node(tree.right()[split]);
    }

    private int node(int child) {
        return child >= 0 ? child : splits + ~child;
    }
}
