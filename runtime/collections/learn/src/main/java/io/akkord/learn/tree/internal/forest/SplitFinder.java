package io.akkord.learn.tree.internal.forest;

import io.akkord.learn.tree.internal.rows.RadixSort;
import java.util.Arrays;

/**
 * Finds the best threshold of one feature in a node, by the decrease of the variance or of the Gini impurity. It orders the rows
 * by rank, or sums them by rank where there are few ranks, and tries each boundary. Missing values are tried on both sides.
 */
final class SplitFinder {

    private static final int MOST_CELLS = 1 << 12;

    /** Sorting a row costs about as much as visiting so many sums. */
    private static final int CELLS_OF_A_ROW = 3;

    final Bootstrap sample;
    private final int firstSum;
    private final int leafRows;
    private final RadixSort sorter = new RadixSort();
    private final long[] keys;
    private final long[] sizes;
    private final double[] amounts;
    private final int[] classes;
    private final int[] weightsLeft;

    SplitFinder(RankedRows data, int outputs, int leafRows) {
        this.leafRows = leafRows;
        sample = new Bootstrap(data, outputs, outputs + MOST_CELLS);
        firstSum = data.count;
        keys = sample.keys;
        sizes = sample.sizes;
        amounts = sample.amounts;
        classes = sample.classes;
        weightsLeft = new int[outputs];
        for (int sum = 0; sum < outputs + MOST_CELLS; sum++) {
            classes[data.count + sum] = sum % outputs;
        }
    }

    /** Gives the node a split by this feature if that is better than the one it has. */
    void tryFeature(Node node, int feature) {
        long bit = sample.data.bits[feature];
        if ((node.constants & bit) != 0) {
            return;
        }
        RankedColumn column = sample.data.columns[feature];
        int count = order(node, column);
        if (count == 0 || RadixSort.upper(keys[0]) == RadixSort.upper(keys[count - 1])) {
            node.constants |= bit;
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

    /** Puts items for all rows of the node into the keys, ordered by rank, and returns their number. It may be 0 if all values are 0. */
    private int order(Node node, RankedColumn column) {
        int ranks = column.levels().length;
        long cells = (long) ranks * sample.outputs;
        if (!column.isSparse() && cells <= Math.min(MOST_CELLS, CELLS_OF_A_ROW * (long) node.rows())) {
            return cells == 2 ? sumFlags(node, column.ranks()) : sumByRank(node, column.ranks(), ranks);
        }
        int count = sample.gather(column, node);
        if (0 < count && count < node.rows()) {
            if (cells == 2) {
                sumKeys(count);
                return twoSums(node, 1 - column.rankOfZero());
            }
            count = addZeros(node, column.rankOfZero(), count);
        }
        sorter.sort(keys, count);
        return count;
    }

    /** Sums the items of the keys into the first sum. */
    private void sumKeys(int count) {
        long size = 0;
        double amount = 0;
        for (int i = 0; i < count; i++) {
            size += sizes[(int) keys[i]];
            amount += amounts[(int) keys[i]];
        }
        sizes[firstSum] = size;
        amounts[firstSum] = amount;
    }

    /** Handles a column of two values, whose sums can stay in registers. */
    private int sumFlags(Node node, int[] ranks) {
        long size = 0;
        double amount = 0;
        for (int place = node.from; place < node.to; place++) {
            int row = sample.order[place];
            size += ranks[row] * sizes[row];
            amount += ranks[row] * amounts[row];
        }
        sizes[firstSum] = size;
        amounts[firstSum] = amount;
        return twoSums(node, 1);
    }

    /** Makes the keys of a column of two values, where the first sum is that of the given rank. */
    private int twoSums(Node node, int rank) {
        sizes[firstSum + 1] = node.size - sizes[firstSum];
        amounts[firstSum + 1] = node.amount - amounts[firstSum];
        return append(append(0, 0, firstSum + rank), 1, firstSum + 1 - rank);
    }

    /** Adds an item for each class that stands for all its rows with a 0. */
    private int addZeros(Node node, int rank, int count) {
        System.arraycopy(node.sizes, 0, sizes, firstSum, sample.outputs);
        double amount = node.amount;
        for (int i = 0; i < count; i++) {
            int row = (int) keys[i];
            sizes[firstSum + classes[row]] -= sizes[row];
            amount -= amounts[row];
        }
        amounts[firstSum] = amount;
        return append(count, rank, firstSum);
    }

    private int sumByRank(Node node, int[] rankOf, int ranks) {
        int outputs = sample.outputs;
        Arrays.fill(sizes, firstSum, firstSum + ranks * outputs, 0);
        Arrays.fill(amounts, firstSum, firstSum + ranks, 0);
        for (int place = node.from; place < node.to; place++) {
            int row = sample.order[place];
            if (outputs == 1) {
                sizes[firstSum + rankOf[row]] += sizes[row];
                amounts[firstSum + rankOf[row]] += amounts[row];
            } else {
                sizes[firstSum + rankOf[row] * outputs + classes[row]] += sizes[row];
            }
        }
        int count = 0;
        for (int rank = 0, item = firstSum; rank < ranks; item++) {
            keys[count] = RadixSort.key(rank, item);
            count += Long.signum(sizes[item]);
            rank += classes[item] == outputs - 1 ? 1 : 0;
        }
        return count;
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
     * The gain is {@code deviation * total / (left * right)}, where the deviation is the squared distance of the sums on the left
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
        double total = Bootstrap.weight(node.size);
        double mean = node.amount / total;
        long size = 0;
        double amount = 0;
        for (int i = end - count; i < end - 1; i++) {
            int item = (int) keys[i < 0 ? i + count : i];
            size += sizes[item];
            amount += amounts[item];
            double left = Bootstrap.weight(size);
            double distance = amount - left * mean;
            if (distance * distance * total > node.gain * (left * (total - left))) {
                offer(node, i, size, distance * distance);
            }
        }
    }

    private void scanClasses(Node node, int end, int count) {
        double total = Bootstrap.weight(node.size);
        double inverse = 1 / total;
        long allSquares = 0;
        for (int label = 0; label < weightsLeft.length; label++) {
            weightsLeft[label] = 0;
            allSquares += (long) Bootstrap.weight(node.sizes[label]) * Bootstrap.weight(node.sizes[label]);
        }
        long size = 0;
        long squares = 0;
        long products = 0;
        for (int i = end - count; i < end - 1; i++) {
            int item = (int) keys[i < 0 ? i + count : i];
            int label = classes[item];
            int added = Bootstrap.weight(sizes[item]);
            size += sizes[item];
            squares += added * (2L * weightsLeft[label] + added);
            products += (long) added * Bootstrap.weight(node.sizes[label]);
            weightsLeft[label] += added;
            if (isBoundary(i)) {
                double share = Bootstrap.weight(size) * inverse;
                offer(node, i, size, (double) squares + share * (share * (double) allSquares - 2 * (double) products));
            }
        }
    }

    private boolean isBoundary(int last) {
        return last >= 0 && RadixSort.upper(keys[last] ^ keys[last + 1]) != 0;
    }

    /** Where the node has no missing values, they will go to the larger child. */
    private void offer(Node node, int last, long size, double deviation) {
        double left = Bootstrap.weight(size);
        double right = Bootstrap.weight(node.size - size);
        double gain = deviation * (left + right) / (left * right);
        if (gain > node.gain && isBoundary(last) && (int) size >= leafRows && node.rows() - (int) size >= leafRows) {
            node.gain = gain;
            node.below = RadixSort.upper(keys[last]);
            node.above = RadixSort.upper(keys[last + 1]);
            node.isMissingLeft = left > right;
        }
    }
}
