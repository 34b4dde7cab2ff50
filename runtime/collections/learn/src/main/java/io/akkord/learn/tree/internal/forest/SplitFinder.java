package io.akkord.learn.tree.internal.forest;

import java.util.Arrays;

/**
 * Finds the best threshold of one feature in a node, by the decrease of the variance or of the Gini impurity. It orders the rows
 * by rank, or sums them by rank where there are few ranks, and tries each boundary. Missing values are tried on both sides.
 */
final class SplitFinder {

    private static final int MOST_CELLS = 1 << 12;

    final Bootstrap sample;
    private final int leafRows;
    private final RadixSort sorter = new RadixSort();
    private final long[] keys;
    private final long[] sizes;
    private final double[] amounts;
    private final int[] classes;
    private final int[] drawsLeft;

    SplitFinder(RankedRows data, int outputs, int leafRows) {
        this.leafRows = leafRows;
        sample = new Bootstrap(data, outputs, outputs + MOST_CELLS);
        keys = sample.keys;
        sizes = sample.sizes;
        amounts = sample.amounts;
        classes = sample.classes;
        drawsLeft = new int[outputs];
        for (int sum = 0; sum < outputs + MOST_CELLS; sum++) {
            classes[data.count + sum] = sum % outputs;
        }
    }

    /** Gives the node a split by this feature if that is better than the one it has. */
    void tryFeature(Node node, int feature) {
        RankedColumn column = sample.data.columns[feature];
        int count = sample.gather(column, node);
        if (count == 0) {
            return;
        }
        if (count < node.rows()) {
            count = addZeros(node, column.rankOfZero(), count);
        }
        if ((long) column.levels().length * sample.outputs <= Math.min(MOST_CELLS, count)) {
            count = sumByRank(column.levels().length, count);
        } else {
            sorter.sort(keys, count);
        }
        if (RadixSort.upper(keys[0]) == RadixSort.upper(keys[count - 1])) {
            return;
        }
        int present = count;
        while (RadixSort.upper(keys[present - 1]) == column.rankOfMissing()) {
            present--;
        }
        if (scan(node, count, count)) {
            node.feature = feature;
            node.isMissingLeft &= present == count;
        }
        if (present < count && scan(node, present, count)) {
            node.feature = feature;
            node.isMissingLeft = true;
        }
    }

    /** Adds an item for each class that stands for all its rows with a 0. */
    private int addZeros(Node node, int rank, int count) {
        int first = sample.data.count;
        System.arraycopy(node.sizes, 0, sizes, first, sample.outputs);
        amounts[first] = node.amount;
        for (int i = 0; i < count; i++) {
            int row = (int) keys[i];
            sizes[first + classes[row]] -= sizes[row];
            amounts[first] -= amounts[row];
        }
        return append(count, rank, first);
    }

    private int sumByRank(int ranks, int count) {
        int outputs = sample.outputs;
        int first = sample.data.count + outputs;
        Arrays.fill(sizes, first, first + ranks * outputs, 0);
        Arrays.fill(amounts, first, first + ranks, 0);
        for (int i = 0; i < count; i++) {
            int item = (int) keys[i];
            int cell = first + RadixSort.upper(keys[i]) * outputs;
            if (outputs == 1) {
                sizes[cell] += sizes[item];
                amounts[cell] += amounts[item];
            } else {
                sizes[cell + classes[item]] += sizes[item];
            }
        }
        int cells = 0;
        for (int rank = 0; rank < ranks; rank++) {
            cells = append(cells, rank, first + rank * outputs);
        }
        return cells;
    }

    /** Appends the sums of all classes for one rank, unless they are empty, and returns the new number of keys. */
    private int append(int count, int rank, int first) {
        int end = count;
        for (int item = first; item < first + sample.outputs; item++) {
            keys[end] = RadixSort.key(rank, item);
            end += Long.signum(sizes[item]);
        }
        return end;
    }

    /**
     * Tries the boundaries between the keys before {@code end}, with all further keys on the left, and says whether one is better.
     * The gain is {@code deviation * draws / (left * right)}, where the deviation is the squared distance of the sums on the left
     * from their expected share.
     */
    private boolean scan(Node node, int end, int count) {
        double before = node.gain;
        if (sample.outputs == 1) {
            scanNumbers(node, end, count);
        } else {
            scanClasses(node, end, count);
        }
        return node.gain > before;
    }

    private void scanNumbers(Node node, int end, int count) {
        double draws = Bootstrap.draws(node.size);
        double mean = node.amount / draws;
        long size = 0;
        double amount = 0;
        for (int i = end - count; i < end - 1; i++) {
            int item = (int) keys[i < 0 ? i + count : i];
            size += sizes[item];
            amount += amounts[item];
            double left = Bootstrap.draws(size);
            double distance = amount - left * mean;
            if (distance * distance * draws > node.gain * (left * (draws - left))) {
                offer(node, i, size, distance * distance);
            }
        }
    }

    private void scanClasses(Node node, int end, int count) {
        double draws = Bootstrap.draws(node.size);
        double inverse = 1 / draws;
        long allSquares = 0;
        for (int label = 0; label < drawsLeft.length; label++) {
            drawsLeft[label] = 0;
            allSquares += (long) Bootstrap.draws(node.sizes[label]) * Bootstrap.draws(node.sizes[label]);
        }
        long size = 0;
        long squares = 0;
        long products = 0;
        for (int i = end - count; i < end - 1; i++) {
            int item = (int) keys[i < 0 ? i + count : i];
            int label = classes[item];
            int added = Bootstrap.draws(sizes[item]);
            size += sizes[item];
            squares += added * (2L * drawsLeft[label] + added);
            products += (long) added * Bootstrap.draws(node.sizes[label]);
            drawsLeft[label] += added;
            if (isBoundary(i)) {
                double share = Bootstrap.draws(size) * inverse;
                offer(node, i, size, (double) squares + share * (share * (double) allSquares - 2 * (double) products));
            }
        }
    }

    private boolean isBoundary(int last) {
        return last >= 0 && RadixSort.upper(keys[last] ^ keys[last + 1]) != 0;
    }

    /** Where the node has no missing values, they will go to the larger child. */
    private void offer(Node node, int last, long size, double deviation) {
        double left = Bootstrap.draws(size);
        double right = Bootstrap.draws(node.size - size);
        double gain = deviation * (left + right) / (left * right);
        if (gain > node.gain && isBoundary(last) && (int) size >= leafRows && node.rows() - (int) size >= leafRows) {
            node.gain = gain;
            node.below = RadixSort.upper(keys[last]);
            node.above = RadixSort.upper(keys[last + 1]);
            node.isMissingLeft = left > right;
        }
    }
}
