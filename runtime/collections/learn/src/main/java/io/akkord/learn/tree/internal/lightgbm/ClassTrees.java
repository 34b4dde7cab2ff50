package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** LightGBM's text has one number in a leaf, so a tree with shares of classes is written once for each class. */
final class ClassTrees {

    private ClassTrees() {}

    static List<Tree> of(Tree tree) {
        if (tree.shares().isEmpty()) {
            return List.of(tree);
        }
        Rows shares = tree.shares().get();
        double[] gains = tree.gains().clone();
        List<Tree> all = new ArrayList<>();
        for (int label = 0; label < shares.width(); label++) {
            all.add(ofClass(tree, shares, label, gains));
        }
        return all;
    }

    /**
     * Leaves out the splits that make no difference to the class.
     *
     * @param gains are taken out of the array, so that each counts once
     */
    private static Tree ofClass(Tree tree, Rows shares, int label, double[] gains) {
        // It is NaN for a split whose leaves differ.
        double[] common = new double[tree.splits()];
        IntToDoubleFunction value = node -> node < 0 ? shares.at(~node, label) : common[node];
        for (int split = common.length - 1; split >= 0; split--) {
            double left = value.applyAsDouble(tree.left()[split]);
            common[split] = left == value.applyAsDouble(tree.right()[split]) ? left : Double.NaN;
        }
        int[] kept = IntStream.range(0, common.length)
                .filter(split -> Double.isNaN(common[split]))
                .toArray();
        IntUnaryOperator rows = tree.rowsBelow();
        if (kept.length == 0) {
            return Tree.leaf(value.applyAsDouble(tree.root()), rows.applyAsInt(tree.root()));
        }
        Tree pruned = Tree.allocate(kept.length, Optional.empty());
        int leaves = 0;
        for (int i = 0; i < kept.length; i++) {
            pruned.features()[i] = tree.features()[kept[i]];
            pruned.thresholds()[i] = tree.thresholds()[kept[i]];
            pruned.decisions()[i] = tree.decisions()[kept[i]];
            pruned.gains()[i] = gains[kept[i]];
            gains[kept[i]] = 0;
            for (int side = 0; side < 2; side++) {
                int node = (side == 0 ? tree.left() : tree.right())[kept[i]];
                int child = Arrays.binarySearch(kept, node);
                if (child < 0) {
                    pruned.values()[leaves] = value.applyAsDouble(node);
                    pruned.rows()[leaves] = rows.applyAsInt(node);
                    child = ~leaves++;
                }
                (side == 0 ? pruned.left() : pruned.right())[i] = child;
            }
        }
        return pruned;
    }
}
