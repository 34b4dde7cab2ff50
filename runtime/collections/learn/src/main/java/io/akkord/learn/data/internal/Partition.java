package io.akkord.learn.data.internal;

import io.akkord.api.GraphId;
import io.akkord.api.Task;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * A stored piece of a dataset, and which of its rows count.
 *
 * @param graph that holds the {@link Examples} under the key
 * @param digest of those: a training on other rows under the same name is so other work
 * @param rows how many of each class are left after the cuts
 * @param segments of the rows that are left, if the dataset has a {@link SplitKey}
 * @param classWeights for each class the factor of its rows' weights
 */
public record Partition(
        String graph,
        String key,
        long digest,
        List<Cut> cuts,
        List<Integer> rows,
        Optional<PackedSegments> segments,
        Optional<List<Double>> classWeights) {

    public Partition(String graph, String key, long digest, List<Cut> cuts, List<Integer> rows) {
        this(graph, key, digest, cuts, rows, Optional.empty(), Optional.empty());
    }

    public Partition {
        cuts = List.copyOf(cuts);
        rows = List.copyOf(rows);
    }

    public int count() {
        return rows.stream().mapToInt(each -> each).sum();
    }

    public Partition after(Cut cut) {
        return after(cut, cut.kept(rows), segments.map(all -> all.with(cut.keptSegments(all.unpacked()))));
    }

    private Partition after(Cut cut, List<Integer> counts, Optional<PackedSegments> left) {
        return new Partition(
                graph, key, digest, Stream.concat(cuts.stream(), Stream.of(cut)).toList(), counts, left, classWeights);
    }

    /** Keeps the segments with these indices. */
    Partition only(IntPredicate indices) {
        List<Segment> left = new ArrayList<>();
        List<Integer> ranges = new ArrayList<>();
        int start = 0;
        for (Segment segment : segments.orElseThrow().unpacked()) {
            boolean isKept = indices.test(segment.index());
            if (isKept != (ranges.size() % 2 == 1)) {
                ranges.add(start);
            }
            if (isKept) {
                left.add(segment);
            }
            start += segment.count();
        }
        if (ranges.size() % 2 == 1) {
            ranges.add(start);
        }
        List<Integer> counts =
                left.stream().reduce(Segment::plus).map(Segment::rows).orElse(List.of());
        return counts.equals(rows) ? this : after(Cut.ofRanges(ranges), counts, segments.map(all -> all.with(left)));
    }

    Partition withSegments(Optional<PackedSegments> value) {
        return new Partition(graph, key, digest, cuts, rows, value, classWeights);
    }

    Partition withClassWeights(Optional<List<Double>> value) {
        return new Partition(graph, key, digest, cuts, rows, segments, value);
    }

    public Task<Examples> read(Target target) {
        return Task.combine(Partition::select, asArgument(), Task.literal(target.classes()), stored());
    }

    /** Returns as much of it as {@link #select} needs. */
    public Task<Partition> asArgument() {
        return Task.literal(withSegments(Optional.empty()));
    }

    /** Returns all stored rows, from which {@link #select} takes those that count. */
    public Task<Examples> stored() {
        return Task.of(new GraphId(graph), key, Examples.class);
    }

    /** For workers. */
    public Examples select(List<String> classes, Examples stored) {
        if (Census.digestOf(stored) != digest) {
            throw new LearnException("the graph " + graph + " holds other rows than when the dataset was made;"
                    + " make the dataset again");
        }
        Examples left = DataAccess.INSTANCE.among(DataAccess.INSTANCE.withoutZeroWeights(stored), classes);
        for (Cut cut : cuts) {
            left = cut.apply(left);
        }
        return classWeights.isPresent() ? ClassWeighting.apply(classWeights.get(), left) : left;
    }
}
