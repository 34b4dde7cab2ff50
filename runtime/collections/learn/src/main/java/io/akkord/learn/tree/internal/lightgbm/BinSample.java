package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.tree.internal.rows.RowSource;
import java.util.stream.IntStream;

/**
 * Chooses the rows from which LightGBM finds its bins. A bin has about 0.4 % of them, which would hide the boundary of a class as rare
 * as fraud. So rare classes are oversampled here, which gives finer bins where they occur. The trees see every row once.
 */
final class BinSample {

    /** A class is rare if it has less than this share of the rows of the largest. */
    private static final double RARE = 0.02;

    private static final double SHARE_OF_RARE_CLASSES = 0.1;

    /** One row fills at most an eighth of a bin, so that trees cannot single it out. */
    private static final double SHARE_OF_A_ROW = 1 / 2000.0;

    private BinSample() {}

    /** @param classes is 0 for a number */
    static RowSource of(RowSource rows, int size, int classes, long seed) {
        RowSource sample = rows.sample(size, seed);
        int[] counts = classes == 0 ? new int[0] : rows.countClasses(classes);
        double limit = RARE * IntStream.of(counts).max().orElse(0);
        long rare =
                IntStream.of(counts).filter(count -> 0 < count && count < limit).count();
        if (rare == 0) {
            return sample;
        }
        int[] added = IntStream.of(counts)
                .map(count -> count < limit
                        ? (int) (sample.count() * Math.min(SHARE_OF_RARE_CLASSES / rare, SHARE_OF_A_ROW * count))
                        : 0)
                .toArray();
        return rows.oversampled(sample, counts, added);
    }
}
