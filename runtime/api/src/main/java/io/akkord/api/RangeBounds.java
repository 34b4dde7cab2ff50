package io.akkord.api;

import java.util.ArrayList;
import java.util.List;

/**
 * Computes range boundaries that divide a sample of keys into ranges of similar size. A frequent key may fill an entire
 * range, in which case the remaining ranges share the remaining keys evenly. With {@code n} keys, {@code p} ranges and
 * at most {@code c} occurrences of any key, a range receives at most {@code n / p + c * (1 + ln(p) / 2)} keys.
 */
public final class RangeBounds {

    private RangeBounds() {}

    /**
     * Returns up to {@code ranges - 1} ascending boundaries, or fewer if the sample has too few distinct keys. The
     * method sorts a copy of the sample, so the order of the keys does not affect the result.
     */
    public static <K extends Comparable<? super K>> List<K> of(List<K> sample, int ranges) {
        List<K> sorted = sample.stream().sorted().toList();
        List<K> bounds = new ArrayList<>();
        int begin = 0;
        for (int from = 0; from < sorted.size() && bounds.size() < ranges - 1; ) {
            int to = runEnd(sorted, from);
            double aim = (double) (sorted.size() - begin) / (ranges - bounds.size());
            if (from > begin && (from + to) / 2.0 - begin > aim) {
                bounds.add(sorted.get(from));
                begin = from;
            }
            from = to;
        }
        return List.copyOf(bounds);
    }

    /** After the last key that is equal to one. */
    private static <K extends Comparable<? super K>> int runEnd(List<K> sorted, int from) {
        int to = from + 1;
        while (to < sorted.size() && sorted.get(to).compareTo(sorted.get(from)) == 0) {
            to++;
        }
        return to;
    }
}
