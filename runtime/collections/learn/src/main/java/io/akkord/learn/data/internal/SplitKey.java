package io.akkord.learn.data.internal;

import io.akkord.api.StableHash;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Split;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The column of times or groups by which a dataset is split. The rows are stored in its order, as a bounded number of
 * {@link Segment}s. A split chooses among these, so it knows its counts without reading any row.
 *
 * @param gap training rows are more than so much earlier than the first test row
 */
public record SplitKey(String column, boolean isTime, double gap) {

    private static final System.Logger LOG = System.getLogger(SplitKey.class.getName());

    public SplitKey {
        if (!(gap >= 0 && Double.isFinite(gap))) {
            throw new LearnException("the gap is " + gap + "; give a finite one of 0 or more");
        }
    }

    public Split split(Dataset data, double testShare, long seed) {
        Split split = nearestSplit(data, testShare, seed);
        double wanted = testShare * data.count();
        long tested = split.test().count();
        if (tested < wanted / 2 || tested > 2 * Math.ceil(wanted)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the split sets " + tested + " of " + data.count() + " rows aside instead of " + Math.round(wanted)
                            + ", because rows with the same \"" + column + "\" stay together");
        }
        return split;
    }

    private Split nearestSplit(Dataset data, double testShare, long seed) {
        List<Segment> all = segments(data, 2, "a split");
        double wanted = testShare * data.count();
        if (isTime) {
            return byTime(data, all, nearestStart(all, data.count() - wanted, 1, all.size() - 1), all.size());
        }
        Set<Integer> test = new HashSet<>();
        for (Segment group : shuffled(all, seed)) {
            if (group.count() < 2 * wanted && test.size() < all.size() - 1) {
                test.add(group.index());
                wanted -= group.count();
            }
        }
        if (test.isEmpty()) {
            test.add(Collections.min(shuffled(all, seed), Comparator.comparingInt(Segment::count))
                    .index());
        }
        return byGroup(data, test);
    }

    public List<Split> folds(Dataset data, int folds, long seed) {
        List<Segment> all = segments(data, isTime ? folds + 1 : folds, folds + " folds");
        return isTime ? timeFolds(data, all, folds) : groupFolds(data, shuffled(all, seed), folds);
    }

    private List<Segment> segments(Dataset data, int least, String purpose) {
        List<Segment> all = Segment.joined(
                data.partitions().stream().flatMap(each -> each.segments().orElseThrow().unpacked().stream()), 1);
        if (all.size() < least) {
            throw new LearnException("for " + purpose + " the rows must have " + least + " different "
                    + (isTime ? "times" : "groups") + ", but \"" + column + "\" separates only " + all.size()
                    + "; give more of them, or fewer folds");
        }
        return all;
    }

    private List<Split> timeFolds(Dataset data, List<Segment> all, int folds) {
        long testRows = data.count() / (folds + 1);
        int[] starts = new int[folds + 1];
        starts[folds] = all.size();
        for (int fold = folds - 1; fold >= 0; fold--) {
            starts[fold] = nearestStart(
                    all, (double) (data.count() - (folds - fold) * testRows), fold + 1, starts[fold + 1] - 1);
        }
        return IntStream.range(0, folds)
                .mapToObj(fold -> byTime(data, all, starts[fold], starts[fold + 1]))
                .toList();
    }

    /** Returns the position, within bounds, of the segment that starts nearest to a row. */
    private static int nearestStart(List<Segment> all, double row, int least, int most) {
        int position = 0;
        long before = 0;
        while (position < most && before + all.get(position).count() / 2.0 < row) {
            before += all.get(position++).count();
        }
        return Math.max(least, position);
    }

    private Split byTime(Dataset data, List<Segment> all, int from, int to) {
        double limit = all.get(from).first() - gap;
        Set<Integer> training = indices(all.stream().limit(from).filter(each -> gap == 0 || each.last() < limit));
        if (training.isEmpty()) {
            throw new LearnException(
                    "the gap in \"" + column
                            + "\" leaves no training rows before the test rows; give a smaller gap, a smaller test share, or fewer folds");
        }
        return new Split(only(data, training::contains), only(data, indices(all.subList(from, to).stream())::contains));
    }

    /** Gives each group, from the largest to the smallest, to the fold that has the fewest rows so far. */
    private static List<Split> groupFolds(Dataset data, List<Segment> all, int folds) {
        List<Set<Integer>> tests =
                Stream.<Set<Integer>>generate(HashSet::new).limit(folds).toList();
        List<Long> rows = new ArrayList<>(Collections.nCopies(folds, 0L));
        for (Segment group : all.stream()
                .sorted(Comparator.comparingInt(Segment::count).reversed())
                .toList()) {
            int fold = rows.indexOf(Collections.min(rows));
            tests.get(fold).add(group.index());
            rows.set(fold, rows.get(fold) + group.count());
        }
        return tests.stream().map(test -> byGroup(data, test)).toList();
    }

    private static Split byGroup(Dataset data, Set<Integer> test) {
        return new Split(only(data, index -> !test.contains(index)), only(data, test::contains));
    }

    private static List<Segment> shuffled(List<Segment> all, long seed) {
        return all.stream()
                .sorted(Comparator.comparingLong(each -> StableHash.draw(seed, each.index())))
                .toList();
    }

    private static Set<Integer> indices(Stream<Segment> some) {
        return some.map(Segment::index).collect(Collectors.toSet());
    }

    private static Dataset only(Dataset data, IntPredicate segments) {
        return DataAccess.INSTANCE.asSide(DataAccess.INSTANCE.withPartitions(
                data, data.partitions().stream().map(each -> each.only(segments)), data.isWeighted()));
    }
}
