package io.akkord.learn.tree.internal.forest;

import io.akkord.learn.tree.internal.rows.RadixSort;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The sample of one tree, in an order in which each node is a range. Its arrays are indexed by item. An item is a row or, beyond
 * the rows, a sum of rows that the {@link SplitFinder} makes.
 *
 * <p>Two classes are treated as the numbers 0 and 1, whose variance is half their Gini impurity.
 */
final class Bootstrap {

    /** About what a binary search costs, in steps of a scan. */
    private static final int SEARCH_COST = 16;

    final RankedRows data;
    final int outputs;
    final int[] order;

    /** A size has the weight of the draws in its upper half and the number of distinct rows in its lower one, so one addition sums both. */
    final long[] sizes;

    /** With one output: the weight times the centred and scaled label. */
    final double[] amounts;

    /** With several outputs: the class. Otherwise it is 0. */
    final int[] classes;

    /** Has room for a {@linkplain RadixSort#key key} of rank and item for each row and class. */
    final long[] keys;

    final double unit;
    private final double centre;

    /** The inverse of the order, or -1. It is kept only if there are sparse columns. */
    private final int[] places;

    Bootstrap(RankedRows data, int outputs, int sums) {
        this.data = data;
        this.outputs = outputs;
        order = new int[data.count];
        places = new int[Stream.of(data.columns).anyMatch(RankedColumn::isSparse) ? data.count : 0];
        sizes = new long[data.count + sums];
        amounts = new double[sizes.length];
        classes = new int[sizes.length];
        keys = new long[data.count + outputs];
        double[] some = IntStream.iterate(0, row -> row < data.count, row -> row + 1 + data.count / 100)
                .mapToDouble(row -> data.labels[row])
                .sorted()
                .toArray();
        centre = some[some.length / 2];
        double farthest = 0;
        for (int row = 0; row < data.count; row++) {
            farthest = Math.max(farthest, Math.abs(data.labels[row] - centre));
            classes[row] = outputs == 1 ? 0 : (int) data.labels[row];
        }
        unit = outputs > 1 || farthest == 0 ? 1 : Math.scalb(1.0, Math.getExponent(farthest));
    }

    static int weight(long size) {
        return (int) (size >>> Integer.SIZE);
    }

    /** Draws a new sample with replacement, and returns its root. */
    Node draw(Draws random) {
        Arrays.fill(sizes, 0);
        for (int i = 0; i < data.sampler.draws; i++) {
            int row = data.sampler.draw(random);
            sizes[row] += (long) data.sampler.weight(row) << Integer.SIZE;
        }
        int count = 0;
        for (int row = 0; row < data.count; row++) {
            amounts[row] = weight(sizes[row]) * ((data.labels[row] - centre) / unit);
            order[count] = row;
            count += Long.signum(sizes[row]++);
        }
        Arrays.fill(places, -1);
        return node(0, count);
    }

    private Node node(int from, int to) {
        Node node = new Node(from, to, outputs);
        long size = 0;
        double amount = 0;
        for (int place = from; place < to; place++) {
            int row = order[place];
            size += sizes[row];
            if (outputs == 1) {
                amount += amounts[row];
            } else {
                node.sizes[classes[row]] += sizes[row];
            }
            if (places.length > 0) {
                places[row] = place;
            }
        }
        node.size = size;
        node.amount = amount;
        if (outputs == 1) {
            node.sizes[0] = size;
        }
        return node;
    }

    boolean isPure(Node node) {
        double first = data.labels[order[node.from]];
        for (int place = node.to - 1; place > node.from; place--) {
            if (data.labels[order[place]] != first) {
                return false;
            }
        }
        return true;
    }

    double meanLabel(Node node) {
        double first = data.labels[order[node.from]];
        double sum = 0;
        for (int place = node.from; place < node.to; place++) {
            sum += weight(sizes[order[place]]) * (data.labels[order[place]] - first);
        }
        return first + sum / weight(node.size);
    }

    /** Puts the node's rows into the keys, without the zeros of a sparse column, and returns their number. */
    int gather(RankedColumn column, Node node) {
        int[] ranks = column.ranks();
        int[] listed = column.rows();
        int count = 0;
        if (!column.isSparse()) {
            for (int place = node.from; place < node.to; place++) {
                keys[count++] = RadixSort.key(ranks[order[place]], order[place]);
            }
        } else if (node.rows() < listed.length / (column.isRare() ? SEARCH_COST : 1)) {
            for (int place = node.from; place < node.to; place++) {
                int at = column.find(order[place]);
                if (at >= 0) {
                    keys[count++] = RadixSort.key(ranks[at], order[place]);
                }
            }
        } else {
            for (int at = 0; at < listed.length; at++) {
                int place = places[listed[at]];
                keys[count] = RadixSort.key(ranks[at], listed[at]);
                // This adds 1 for a place within the node, without a branch that the processor could not predict.
                count += ((node.from - 1 - place) & (place - node.to)) >>> 31;
            }
        }
        return count;
    }

    /** Divides a node by its split, and returns the left and the right child. */
    List<Node> split(Node node) {
        RankedColumn column = data.columns[node.feature];
        if (column.isSparse()) {
            return splitSparse(column, node);
        }
        int[] ranks = column.ranks();
        int alsoLeft = node.isMissingLeft ? column.rankOfMissing() : -1;
        int middle = node.from;
        for (int place = node.from; place < node.to; place++) {
            int row = order[place];
            order[middle] = row;
            keys[place - middle] = row;
            middle += ranks[row] == alsoLeft ? 1 : (ranks[row] - node.below - 1) >>> 31;
        }
        for (int place = middle; place < node.to; place++) {
            order[place] = (int) keys[place - middle];
        }
        return List.of(node(node.from, middle), node(middle, node.to));
    }

    /** Touches only the rows that part from the zeros, because a tree over words or categories is thousands of splits deep. */
    private List<Node> splitSparse(RankedColumn column, Node node) {
        boolean areZerosLeft = column.rankOfZero() <= node.below;
        int middle = node.to;
        for (int i = gather(column, node) - 1; i >= 0; i--) {
            if (node.goesLeft(RadixSort.upper(keys[i]), column.rankOfMissing()) != areZerosLeft) {
                int row = (int) keys[i];
                int last = order[--middle];
                order[places[row]] = last;
                places[last] = places[row];
                order[middle] = row;
            }
        }
        Node moved = node(middle, node.to);
        // A subtraction would leave only rounding errors after a huge label.
        boolean cancels = Math.abs(node.amount - moved.amount) < 1e-6 * Math.abs(moved.amount);
        Node zeros = cancels ? node(node.from, middle) : without(node, moved);
        return areZerosLeft ? List.of(zeros, moved) : List.of(moved, zeros);
    }

    private Node without(Node node, Node end) {
        Node rest = new Node(node.from, end.from, outputs);
        rest.size = node.size - end.size;
        rest.amount = node.amount - end.amount;
        Arrays.setAll(rest.sizes, output -> node.sizes[output] - end.sizes[output]);
        return rest;
    }
}
