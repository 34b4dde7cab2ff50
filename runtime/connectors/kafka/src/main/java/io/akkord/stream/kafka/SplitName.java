package io.akkord.stream.kafka;

import io.akkord.stream.connect.Range;
import java.util.Map;
import java.util.TreeMap;

/**
 * The name of a partition as a split. The offsets of a split only grow, so a partition that was recreated or truncated continues
 * as a split of the next generation.
 */
record SplitName(int partition, int generation) {

    static SplitName of(Range range) {
        String[] parts = range.split().split("#");
        return new SplitName(Integer.parseInt(parts[0]), parts.length == 1 ? 0 : Integer.parseInt(parts[1]));
    }

    /** The last range of the latest generation of each partition. */
    static Map<Integer, Range> latest(Map<String, Range> last) {
        Map<Integer, Range> latest = new TreeMap<>();
        for (Range range : last.values()) {
            SplitName split = of(range);
            latest.merge(
                    split.partition, range, (other, same) -> of(other).generation > split.generation ? other : range);
        }
        return latest;
    }

    SplitName next() {
        return new SplitName(partition, generation + 1);
    }

    @Override
    public String toString() {
        return partition + (generation == 0 ? "" : "#" + generation);
    }
}
