package io.akkord.array.internal.kernel;

import io.akkord.array.Block;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Finds exact percentiles in a second pass. A {@linkplain Quantiles summary} misplaces no rank by more than a known margin,
 * so two of its values enclose the elements on which a percentile depends. The pass keeps the elements between such
 * bounds, about four margins for each percentile, and only counts the others.
 *
 * <p>The bounds divide the numbers into slots. Slot {@code 2i + 1} is bound {@code i} itself, and the even slots are the
 * gaps around the bounds, so that many equal elements take no memory.
 *
 * @param bounds ascending and distinct; there are none if an element is NaN
 * @param isKept for each gap, whether it lies within a bracket
 */
public record Brackets(double[] percents, double[] bounds, boolean[] isKept) {

    /** @param margin the most by which the summary misplaces a rank */
    public record Wanted(double[] percents, long count, long margin) {}

    /** The number of elements in each slot, and the elements of the gaps that are kept. */
    public record Tally(long[] counts, double[] kept) {}

    public static Brackets of(Wanted wanted, Block summary) {
        double[] percents = wanted.percents;
        if (Double.isNaN(Quantiles.atRanks(summary, (double) wanted.count)[0])) {
            return new Brackets(percents, new double[0], new boolean[1]);
        }
        double[] places = DoubleStream.of(percents)
                .map(percent -> Math.floor(place(percent, wanted.count)))
                .toArray();
        double[] lows = around(summary, places, -wanted.margin);
        double[] highs = around(summary, places, wanted.margin + 1);
        double[] bounds = DoubleStream.concat(DoubleStream.of(lows), DoubleStream.of(highs))
                .sorted()
                .distinct()
                .toArray();
        boolean[] isKept = new boolean[bounds.length + 1];
        for (int i = 0; i < percents.length; i++) {
            Arrays.fill(
                    isKept, Arrays.binarySearch(bounds, lows[i]) + 1, Arrays.binarySearch(bounds, highs[i]) + 1, true);
        }
        return new Brackets(percents, bounds, isKept);
    }

    private static double[] around(Block summary, double[] places, long distance) {
        return Quantiles.atRanks(
                summary, DoubleStream.of(places).map(place -> place + distance).toArray());
    }

    private static double place(double percent, long count) {
        return percent / 100 * (count - 1);
    }

    public Tally tally(Block chunk) {
        long[] counts = new long[2 * bounds.length + 1];
        DoubleStream.Builder kept = DoubleStream.builder();
        for (double value : chunk.toDoubles()) {
            int found = Arrays.binarySearch(bounds, value);
            counts[found >= 0 ? 2 * found + 1 : 2 * ~found]++;
            if (found < 0 && isKept[~found]) {
                kept.add(value);
            }
        }
        return new Tally(counts, kept.build().toArray());
    }

    public static Tally add(List<Tally> tallies) {
        long[] counts = new long[tallies.getFirst().counts.length];
        Arrays.setAll(
                counts,
                slot -> tallies.stream().mapToLong(tally -> tally.counts[slot]).sum());
        return new Tally(
                counts,
                tallies.stream()
                        .flatMapToDouble(tally -> DoubleStream.of(tally.kept))
                        .toArray());
    }

    public Block percentiles(Tally all) {
        Tally sorted = new Tally(all.counts, DoubleStream.of(all.kept).sorted().toArray());
        long count = Arrays.stream(all.counts).sum();
        return Block.of(DoubleStream.of(percents)
                .map(percent -> bounds.length == 0 ? Double.NaN : at(sorted, place(percent, count), count))
                .toArray());
    }

    private double at(Tally sorted, double place, long count) {
        long low = (long) place;
        return Quantiles.between(element(sorted, low), element(sorted, Math.min(count - 1, low + 1)), place - low);
    }

    private double element(Tally sorted, long rank) {
        long rest = rank;
        long keptBefore = 0;
        int slot = 0;
        for (; rest >= sorted.counts[slot]; slot++) {
            rest -= sorted.counts[slot];
            keptBefore += slot % 2 == 0 && isKept[slot / 2] ? sorted.counts[slot] : 0;
        }
        if (slot % 2 == 0 && !isKept[slot / 2]) {
            throw new IllegalStateException(
                    "the array has changed between the two passes of a percentile; compute it again");
        }
        return slot % 2 == 1 ? bounds[slot / 2] : sorted.kept[Math.toIntExact(keptBefore + rest)];
    }
}
