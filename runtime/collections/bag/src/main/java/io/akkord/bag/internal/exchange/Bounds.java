package io.akkord.bag.internal.exchange;

import io.akkord.bag.internal.flow.Direction;
import io.akkord.bag.internal.flow.Ending;
import io.akkord.bag.internal.flow.StageScope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/**
 * Where the ranges of a sort begin, but for the first. Equal keys are told apart by the partition that they come from, so a frequent
 * one is spread over several ranges and keeps its order.
 */
public record Bounds(List<Sample> firsts, Direction direction) {
    /** A key that stands for so many records of a partition. */
    public record Sample(Object key, int partition, long records) {}

    /** Makes about equal ranges of the samples of all partitions, which come in their order. */
    public record Choose(Direction direction, int ranges) implements Ending<List<Sample>, Bounds> {
        @Override
        public Bounds finish(Iterator<List<Sample>> ofPartitions, StageScope scope) {
            List<Sample> samples = new ArrayList<>();
            ofPartitions.forEachRemaining(samples::addAll);
            samples.sort(Comparator.comparing(Sample::key, direction));
            long total = samples.stream().mapToLong(Sample::records).sum();
            List<Sample> firsts = new ArrayList<>();
            long before = 0;
            for (Sample sample : samples) {
                if (before * ranges / total > firsts.size()) {
                    firsts.add(sample);
                }
                before += sample.records();
            }
            return new Bounds(List.copyOf(firsts), direction);
        }
    }

    int rangeOf(Object key, int partition) {
        int from = 0;
        int to = firsts.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            Sample first = firsts.get(middle);
            int byKey = direction.compare(first.key(), key);
            if (byKey < 0 || (byKey == 0 && first.partition() <= partition)) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }
}
