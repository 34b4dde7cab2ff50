package io.akkord.array;

import static io.akkord.array.ArrayOperand.nodeOf;

import io.akkord.api.internal.Recorded;
import io.akkord.array.internal.expr.Cumulating;
import io.akkord.array.internal.expr.Expressions;
import io.akkord.array.internal.expr.Joining;
import io.akkord.array.internal.expr.Node;
import io.akkord.array.internal.expr.OrderStatistics;
import io.akkord.array.internal.kernel.Quantiles;
import io.akkord.array.internal.kernel.Reduction;
import java.util.Arrays;

/** Provides lazy cumulative operations, sorting, percentiles, histograms and correlations. */
public sealed interface Statistics extends ArrayOperand permits Chunked {

    /** Returns the cumulative sum along an axis. */
    default Chunked cumsum(int axis) {
        return Chunked.of(Cumulating.cumulate(nodeOf(this), Reduction.SUM, along(axis)));
    }

    /** Returns the cumulative product along an axis. */
    default Chunked cumprod(int axis) {
        return Chunked.of(Cumulating.cumulate(nodeOf(this), Reduction.PROD, along(axis)));
    }

    private int along(int axis) {
        return Shapes.axis(axis, nodeOf(this).chunks().rank());
    }

    /**
     * Returns the differences between adjacent elements along an axis. For booleans, the result indicates whether
     * adjacent elements differ.
     */
    default Chunked diff(int axis) {
        Slice[] slices = new Slice[along(axis) + 1];
        Arrays.fill(slices, Slice.all());
        Slice[] ahead = slices.clone();
        ahead[along(axis)] = Slice.from(1);
        slices[along(axis)] = Slice.to(-1);
        Chunked self = Chunked.of(nodeOf(this));
        Chunked after = self.slice(ahead);
        Chunked before = self.slice(slices);
        return nodeOf(this).dtype() == DType.BOOLEAN ? after.xor(before) : after.minus(before);
    }

    /** Returns this array sorted in ascending order along an axis, with NaN last. The axis is merged into one chunk. */
    default Chunked sort(int axis) {
        return Chunked.of(OrderStatistics.sort(nodeOf(this), along(axis)));
    }

    /**
     * Returns the {@code k} largest elements along an axis in descending order. A negative {@code k} selects the
     * smallest elements in ascending order.
     */
    default Chunked topk(int k, int axis) {
        long length = nodeOf(this).chunks().length(along(axis));
        if (k == 0 || Math.abs((long) k) > length) {
            throw new IllegalArgumentException(
                    "cannot compute topk of " + k + " along axis " + axis + " of size " + length);
        }
        return Chunked.of(OrderStatistics.top(nodeOf(this), Math.abs(k), along(axis), k > 0));
    }

    /**
     * Returns exact, linearly interpolated percentiles of all elements. More than 65,536 elements take two passes, between
     * which the workers keep or spill the chunks.
     *
     * @param percents the percentiles to compute, from 0 to 100
     */
    default Chunked percentile(double... percents) {
        requirePercents(percents);
        // A workflow whose history has an approximate percentile goes on with it.
        return Chunked.of(nodeOf(this)).size() > Quantiles.MOST && Recorded.mayAdd("exact percentiles")
                ? Chunked.of(OrderStatistics.exactPercentiles(nodeOf(this), percents))
                : approximatePercentile(percents);
    }

    /**
     * Estimates percentiles of all elements in one pass, which keeps no chunk.
     *
     * <p>The elements are summarized in a tree with a fan-in of 16, and each level may move a rank by 1 in 65,536 of
     * them. Where values lie far apart, as in the tail beyond the 99.99th percentile, an estimate can be far off.
     *
     * @param percents the percentiles to estimate, from 0 to 100
     */
    default Chunked approximatePercentile(double... percents) {
        requirePercents(percents);
        return Chunked.of(OrderStatistics.approximatePercentiles(nodeOf(this), percents));
    }

    /**
     * Returns exact percentiles along an axis as doubles. The axis is merged into one chunk and removed, and the
     * percentiles form the first axis of the result.
     *
     * @param percents the percentiles to compute, from 0 to 100
     */
    default Chunked percentileAlong(int axis, double... percents) {
        requirePercents(percents);
        Node doubles =
                nodeOf(this).dtype() == DType.FLOAT ? Expressions.cast(nodeOf(this), DType.DOUBLE) : nodeOf(this);
        return Chunked.of(OrderStatistics.percentiles(doubles, percents, along(axis)));
    }

    private static void requirePercents(double... percents) {
        for (double percent : percents) {
            if (!(percent >= 0 && percent <= 100)) {
                throw new IllegalArgumentException("percentiles must be in the range [0, 100]; one is " + percent);
            }
        }
    }

    /** Returns the exact median along an axis, which is first merged into one chunk. */
    default Chunked median(int axis) {
        boolean[] first = new boolean[nodeOf(this).chunks().rank()];
        first[0] = true;
        return Chunked.of(Joining.squeeze(percentileAlong(axis, 50).node(), first))
                .astype(nodeOf(this).dtype().floating());
    }

    /**
     * Returns the number of elements in each bin between ascending edges. Only the last bin includes its upper edge.
     */
    default Chunked histogram(double... edges) {
        for (int i = 1; i < edges.length; i++) {
            if (!(edges[i - 1] <= edges[i])) {
                throw new IllegalArgumentException("bins must increase monotonically: " + Arrays.toString(edges));
            }
        }
        if (edges.length < 2) {
            throw new IllegalArgumentException("a histogram needs two edges at least: " + Arrays.toString(edges));
        }
        return Chunked.of(OrderStatistics.histogram(nodeOf(this), edges));
    }

    /**
     * Returns the number of elements in each of {@code bins} equally wide bins between {@code low} and {@code high}.
     */
    default Chunked histogram(int bins, double low, double high) {
        if (bins < 1 || !(low < high)) {
            throw new IllegalArgumentException("a histogram of " + bins + " bins from " + low + " to " + high
                    + "; use at least 1 bin and low < high");
        }
        double[] edges = new double[bins + 1];
        Arrays.setAll(edges, i -> i == bins ? high : low + i * ((high - low) / bins));
        return histogram(edges);
    }

    /**
     * Returns how often each integer from 0 to {@code length - 1} occurs. A value outside that range fails the task
     * that encounters it.
     */
    default Chunked bincount(int length) {
        if (!nodeOf(this).dtype().isWhole()) {
            throw new IllegalArgumentException("bincount requires integers, but the array has type "
                    + nodeOf(this).dtype());
        }
        return Chunked.of(OrderStatistics.bins(nodeOf(this), length));
    }

    /** Returns the sample covariance matrix, treating each column as a variable and each row as an observation. */
    default Chunked covariance() {
        Chunked self = Chunked.of(nodeOf(this)).astype(DType.DOUBLE);
        Chunked centred = self.minus(self.mean(0));
        return Products.matmul(centred.transpose(), centred).dividedBy((double) (self.shape()[0] - 1));
    }

    /** Returns the Pearson correlation matrix, treating each column as a variable and each row as an observation. */
    default Chunked correlation() {
        Chunked covariance = covariance();
        Chunked deviations = Linear.diagonal(covariance).sqrt();
        return covariance.dividedBy(Products.outer(deviations, deviations));
    }
}
