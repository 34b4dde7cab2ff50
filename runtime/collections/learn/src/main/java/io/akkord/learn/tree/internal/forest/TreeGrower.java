package io.akkord.learn.tree.internal.forest;

import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.SparseRowsBuilder;
import io.akkord.learn.internal.fitting.Interrupts;
import io.akkord.learn.tree.internal.lightgbm.Growth;
import io.akkord.learn.tree.internal.lightgbm.Tree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Grows trees on bootstrap samples, with a random choice of features for each split (Breiman, 2001). If none of the chosen
 * features can split a node, further ones are tried.
 */
final class TreeGrower {

    private static final Comparator<Node> BEST_FIRST = (one, other) ->
            one.gain != other.gain ? Double.compare(other.gain, one.gain) : Integer.compare(one.from, other.from);

    private final RankedRows data;
    private final Growth growth;
    private final SplitFinder finder;
    private final Bootstrap sample;
    private final int featuresToTry;
    private final int[] features;

    /** The features that are not 0 in all rows of the present node. */
    private final int[] present;

    private final boolean[] isPresent;

    TreeGrower(RankedRows data, Growth growth, int outputs) {
        this.data = data;
        this.growth = growth;
        finder = new SplitFinder(data, outputs, growth.leafRows());
        sample = finder.sample;
        features = new int[data.columns.length];
        present = new int[features.length];
        isPresent = new boolean[features.length];
        featuresToTry = Math.max(1, (int) (growth.featureShare().orElseThrow() * features.length + 1e-9));
    }

    Tree grow(long seed) {
        Draws random = new Draws(seed);
        Arrays.setAll(features, feature -> feature);
        Node root = sample.draw(random);
        boolean mayReachLimit = Math.min(root.rows(), Math.pow(2, growth.depth())) > growth.leaves();
        Queue<Node> open =
                mayReachLimit ? new PriorityQueue<>(BEST_FIRST) : Collections.asLifoQueue(new ArrayDeque<>());
        List<Node> splits = new ArrayList<>();
        List<Node> leaves = new ArrayList<>();
        (findSplit(root, random) ? open : leaves).add(root);
        while (!open.isEmpty() && splits.size() + 1 < growth.leaves()) {
            Interrupts.check();
            Node node = open.remove();
            int link = 2 * splits.size();
            splits.add(node);
            for (Node child : sample.split(node)) {
                child.link = link++;
                child.depth = node.depth + 1;
                child.constants = node.constants;
                (findSplit(child, random) ? open : leaves).add(child);
            }
        }
        while (!open.isEmpty()) {
            leaves.add(open.remove());
        }
        return assemble(splits, leaves);
    }

    private boolean findSplit(Node node, Draws random) {
        if (node.depth >= growth.depth() || node.rows() / 2 < growth.leafRows() || sample.isPure(node)) {
            return false;
        }
        // In a small node, listing the features that it has costs less than scanning the drawn columns.
        boolean isSmall = 2L * node.rows() * features.length
                < (long) featuresToTry * Math.min(data.count, data.rareColumns.length);
        if (!isSmall) {
            for (int drawn = 0; drawn < featuresToTry; drawn++) {
                finder.tryFeature(node, random.pick(features, drawn, features.length));
            }
            if (node.feature >= 0) {
                return true;
            }
        }
        int count = listPresent(node);
        int wanted = isSmall ? hitsAmong(count, random) : 0;
        for (int drawn = 0; drawn < count && (drawn < wanted || node.feature < 0); drawn++) {
            finder.tryFeature(node, random.pick(present, drawn, count));
        }
        return node.feature >= 0;
    }

    /** Draws how many of the features to try are among so many given ones. */
    private int hitsAmong(int count, Draws random) {
        if (count == features.length || featuresToTry == features.length) {
            return Math.min(count, featuresToTry);
        }
        int hits = 0;
        for (int drawn = 0; drawn < Math.min(count, featuresToTry); drawn++) {
            hits += random.below(features.length - drawn) < Math.max(count, featuresToTry) - hits ? 1 : 0;
        }
        return hits;
    }

    private int listPresent(Node node) {
        int count = data.commonColumns.length;
        System.arraycopy(data.commonColumns, 0, present, 0, count);
        for (int place = node.from; place < node.to && count < present.length; place++) {
            int row = sample.order[place];
            for (int at = data.rareStarts[row]; at < data.rareStarts[row + 1]; at++) {
                int column = data.rareColumns[at];
                if (!isPresent[column]) {
                    isPresent[column] = true;
                    present[count++] = column;
                }
            }
        }
        for (int i = data.commonColumns.length; i < count; i++) {
            isPresent[present[i]] = false;
        }
        return count;
    }

    private Tree assemble(List<Node> splits, List<Node> leaves) {
        Tree tree = Tree.allocate(splits.size(), sample.outputs == 1 ? Optional.empty() : Optional.of(shares(leaves)));
        for (int split = 0; split < splits.size(); split++) {
            Node node = splits.get(split);
            link(tree, node, split);
            tree.features()[split] = node.feature;
            tree.thresholds()[split] = data.columns[node.feature].between(node.below, node.above);
            tree.decisions()[split] = Tree.decision(node.isMissingLeft);
            tree.gains()[split] = Math.max(0, node.gain) * sample.unit * sample.unit / data.sampler.fullWeight;
        }
        for (int leaf = 0; leaf < leaves.size(); leaf++) {
            Node node = leaves.get(leaf);
            link(tree, node, ~leaf);
            tree.rows()[leaf] = node.rows();
            tree.values()[leaf] = sample.outputs == 1 ? sample.meanLabel(node) : 0;
        }
        return tree;
    }

    private static void link(Tree tree, Node node, int child) {
        if (node.link >= 0) {
            (node.link % 2 == 0 ? tree.left() : tree.right())[node.link / 2] = child;
        }
    }

    private Rows shares(List<Node> leaves) {
        SparseRowsBuilder shares = new SparseRowsBuilder(leaves.size(), sample.outputs, leaves.size());
        for (Node leaf : leaves) {
            for (int label = 0; label < sample.outputs; label++) {
                if (leaf.sizes[label] != 0) {
                    shares.add(label, (double) Bootstrap.weight(leaf.sizes[label]) / Bootstrap.weight(leaf.size));
                }
            }
            shares.endRow();
        }
        return shares.build(List.of());
    }
}
