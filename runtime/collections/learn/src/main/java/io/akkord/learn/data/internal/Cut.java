package io.akkord.learn.data.internal;

import io.akkord.learn.data.Examples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Keeps of each class the rows within a stretch of a random order, or those outside of it.
 *
 * @param from where the stretch of each class begins
 * @param to where it has ended
 * @param ranges if present, it keeps these rows instead: each pair is the first row of a range and the row after its last
 */
public record Cut(
        Ranks ranks, long seed, List<Long> from, List<Long> to, boolean inside, Optional<List<Integer>> ranges) {

    public Cut {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    static Cut ofRanges(List<Integer> ranges) {
        return new Cut(
                new Ranks(List.of(), List.of()), 0, List.of(), List.of(), true, Optional.of(List.copyOf(ranges)));
    }

    Examples apply(Examples examples) {
        if (ranges.isPresent()) {
            List<Integer> bounds = ranges.get();
            return examples.pick(IntStream.range(0, bounds.size() / 2)
                    .flatMap(i -> IntStream.range(bounds.get(2 * i), bounds.get(2 * i + 1)))
                    .toArray());
        }
        Ranks.Draw draw = ranks.new Draw(seed);
        return examples.pick(IntStream.range(0, examples.count())
                .filter(row -> keepsNext(draw, DataAccess.INSTANCE.stratum(examples, row)))
                .toArray());
    }

    /** How many are kept of a partition that has so many rows of each class. */
    List<Integer> kept(List<Integer> rows) {
        return kept(ranks.new Draw(seed), rows);
    }

    /** Returns what is left of the segments of a partition. */
    List<Segment> keptSegments(List<Segment> all) {
        Ranks.Draw draw = ranks.new Draw(seed);
        List<Segment> left = new ArrayList<>();
        all.forEach(each -> left.add(each.with(kept(draw, each.rows()))));
        return left.stream().filter(each -> each.count() > 0).toList();
    }

    private List<Integer> kept(Ranks.Draw draw, List<Integer> rows) {
        return IntStream.range(0, rows.size())
                .mapToObj(stratum -> IntStream.range(0, rows.get(stratum))
                        .map(row -> keepsNext(draw, stratum) ? 1 : 0)
                        .sum())
                .toList();
    }

    private boolean keepsNext(Ranks.Draw draw, int stratum) {
        long place = draw.next(stratum);
        return inside == (from.get(stratum) <= place && place < to.get(stratum));
    }
}
