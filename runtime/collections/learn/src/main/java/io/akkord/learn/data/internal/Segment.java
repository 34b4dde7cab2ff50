package io.akkord.learn.data.internal;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Consecutive rows of a partition that is sorted by time or by group. A split keeps all segments with one index on the same side.
 *
 * @param first the key of the first row: its time, or the hash of its group
 * @param last the key of the last row
 * @param rows how many rows each class has
 */
public record Segment(int index, double first, double last, List<Integer> rows) {

    public Segment {
        rows = List.copyOf(rows);
    }

    int count() {
        return rows.stream().mapToInt(each -> each).sum();
    }

    Segment with(List<Integer> counts) {
        return new Segment(index, first, last, counts);
    }

    /** Joins it with the segment that follows it. */
    Segment plus(Segment next) {
        return new Segment(
                index,
                first,
                next.last,
                IntStream.range(0, rows.size())
                        .mapToObj(i -> rows.get(i) + next.rows.get(i))
                        .toList());
    }

    /** Joins the segments whose indices are equal after a division by the factor. */
    static List<Segment> joined(Stream<Segment> ordered, int factor) {
        Map<Integer, Segment> all = new TreeMap<>();
        ordered.map(each -> new Segment(each.index / factor, each.first, each.last, each.rows))
                .forEachOrdered(each -> all.merge(each.index, each, Segment::plus));
        return List.copyOf(all.values());
    }
}
