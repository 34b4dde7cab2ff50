package io.akkord.learn.data;

import io.akkord.api.GraphId;
import io.akkord.api.Parts;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.Added;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Examples that are checked, counted and stored in partitions, so that every task of every training reads the same. It only names
 * them: it is small, and travels as a value. A task that returns tasks passes the one it was given on as it is.
 *
 * @param stored the layout before the transforms
 * @param gap where the first number is missing, if one may be
 * @param isWeighted whether the rows have weights
 */
public record Dataset(
        Layout stored,
        Target target,
        List<Partition> partitions,
        List<Transform> transforms,
        Optional<String> gap,
        boolean isWeighted,
        @Added Optional<DatasetTraits> traits) {

    /** Rows with fewer features are always dense. */
    private static final int FEWEST_SPARSE_FEATURES = 64;

    /** Rows are sparse if at most this share of their numbers has to be stored. */
    private static final double MOST_DENSITY = 1 / 3.0;

    public Dataset(
            Layout stored,
            Target target,
            List<Partition> partitions,
            List<Transform> transforms,
            Optional<String> gap,
            boolean isWeighted) {
        this(stored, target, partitions, transforms, gap, isWeighted, Optional.empty());
    }

    public Dataset {
        partitions = List.copyOf(partitions);
        transforms = List.copyOf(transforms);
    }

    /** Of the rows that its tasks give. */
    public Layout layout() {
        return transforms.isEmpty()
                ? stored
                : transforms.get(transforms.size() - 1).layout();
    }

    public long count() {
        return partitions.stream().mapToLong(Partition::count).sum();
    }

    /** The rows of each class; one number if there are no classes. */
    public List<Long> counts() {
        return countsOf(partitions);
    }

    /** Estimates what its numbers take in memory. Of {@linkplain #isSparse() sparse} rows only the stored ones count. */
    public long bytes() {
        double features = isSparse()
                ? storedPerRow() * (Double.BYTES + Integer.BYTES) + Integer.BYTES
                : (double) layout().width() * Double.BYTES;
        return (long) (count() * (features + 2 * Double.BYTES));
    }

    /** Says whether {@link #sparseTasks()} gives sparse rows, which it does if the steps make many features that are mostly 0. */
    public boolean isSparse() {
        int width = layout().width();
        return width >= FEWEST_SPARSE_FEATURES && storedPerRow() <= MOST_DENSITY * width;
    }

    private double storedPerRow() {
        double values = stored.width();
        for (Transform step : transforms) {
            values = step.storedPerRow(values);
        }
        return values;
    }

    /** Returns the examples of each partition, with dense rows. */
    public List<Task<Examples>> tasks() {
        return tasks(false);
    }

    /** Returns the examples of each partition, for a learner that takes both dense and sparse rows. */
    public List<Task<Examples>> sparseTasks() {
        return tasks(isSparse());
    }

    private List<Task<Examples>> tasks(boolean sparse) {
        Task<Dataset> self = Task.literal(this);
        return partitions.stream()
                .map(partition -> partition.read(target))
                .map(read -> {
                    Task<Examples> dense = transforms.isEmpty() ? read : Task.combine(Dataset::transformed, self, read);
                    return sparse
                            ? Task.combine(Dataset::transformedSparsely, self, read)
                                    .superseding(() -> dense)
                            : dense;
                })
                .toList();
    }

    /** All examples in one task. */
    public Task<Examples> whole() {
        return joined(tasks());
    }

    private static Task<Examples> joined(List<Task<Examples>> all) {
        return all.size() == 1 ? all.get(0) : Task.gather(all).map(Examples::joined);
    }

    /**
     * The examples, dealt at random into so many shards. Each has the classes in the proportions of the whole, however the rows were
     * sorted, and no shard has two rows more than another. Within a shard rows keep their order.
     */
    public List<Task<Examples>> dealt(int piles, long seed) {
        return dealt(tasks(), piles, seed);
    }

    /** Does the same as {@link #dealt}, for a learner that takes both dense and sparse rows. */
    public List<Task<Examples>> sparseShards(int shards, long seed) {
        return dealt(sparseTasks(), shards, seed);
    }

    private List<Task<Examples>> dealt(List<Task<Examples>> all, int piles, long seed) {
        if (piles < 1 || piles > count()) {
            throw new LearnException(count() + " rows cannot be dealt into " + piles + " shards; give 1 to " + count());
        }
        if (piles == 1) {
            return List.of(joined(all));
        }
        List<Ranks> ranks = ranks();
        List<Task<Parts<Examples>>> hands = IntStream.range(0, all.size())
                .mapToObj(i -> Task.combine(Deal::apply, Task.literal(new Deal(ranks.get(i), piles, seed)), all.get(i)))
                .toList();
        return Parts.exchange(hands, piles).stream()
                .map(pile -> pile.map(Examples::joined))
                .toList();
    }

    /** Returns the column of times or groups by which it is split, if there is one. */
    public Optional<SplitKey> splitKey() {
        return traits.flatMap(DatasetTraits::splitKey);
    }

    /**
     * Sets a share of the rows of each class aside, at random, but leaves one to learn from. If the dataset has times, it sets the
     * latest rows aside instead, and if it has groups, whole groups.
     */
    public Split split(double testShare, long seed) {
        requireShare(testShare);
        if (splitKey().isPresent()) {
            return splitKey().get().split(this, testShare, seed);
        }
        List<Long> to = counts().stream()
                .map(rows -> Math.max(0, Math.min(rows - 1, Math.round(rows * testShare))))
                .toList();
        return around(seed, Collections.nCopies(to.size(), 0L), to);
    }

    /**
     * Splits for cross-validation: each row is in the test of one, and each test has the classes in the proportions of the whole. If
     * the dataset has groups, each test has whole groups instead. If it has times, the tests are consecutive periods, and each training
     * has the rows before its test. A rare class may have no rows in a training.
     */
    public List<Split> folds(int folds, long seed) {
        if (folds < 2 || folds > count()) {
            throw new LearnException(
                    "there are to be " + folds + " folds of " + count() + " rows; give 2 to " + count());
        }
        if (splitKey().isPresent()) {
            return splitKey().get().folds(this, folds, seed);
        }
        return IntStream.range(0, folds)
                .mapToObj(fold -> around(seed, rowsBefore(fold, folds), rowsBefore(fold + 1, folds)))
                .toList();
    }

    /** Rows are dealt to the folds in turn, class after class: how many of each class the earlier folds get. */
    private List<Long> rowsBefore(int fold, int folds) {
        List<Long> before = new ArrayList<>();
        long first = 0;
        for (long rows : counts()) {
            long end = first + rows;
            before.add(
                    (end / folds - first / folds) * fold + Math.min(end % folds, fold) - Math.min(first % folds, fold));
            first = end;
        }
        return before;
    }

    /** A share of the rows of each class, rounded up. With the same seed a larger share has all rows of a smaller one. */
    public Dataset sample(double share, long seed) {
        if (share == 1) {
            return this;
        }
        requireShare(share);
        List<Long> to =
                counts().stream().map(rows -> (long) Math.ceil(rows * share)).toList();
        return cut(seed, Collections.nCopies(to.size(), 0L), to, true);
    }

    private static void requireShare(double share) {
        if (!(share > 0 && share < 1)) {
            throw new LearnException("the share is " + share + "; give one between 0 and 1, such as 0.2");
        }
    }

    private Split around(long seed, List<Long> from, List<Long> to) {
        return new Split(cut(seed, from, to, false), cut(seed, from, to, true));
    }

    private Dataset cut(long seed, List<Long> from, List<Long> to, boolean inside) {
        List<Ranks> ranks = ranks();
        return withPartitions(
                IntStream.range(0, partitions.size()).mapToObj(i -> partitions
                        .get(i)
                        .after(new Cut(ranks.get(i), seed, from, to, inside, Optional.empty()))),
                isWeighted);
    }

    Dataset withPartitions(Stream<Partition> changed, boolean hasWeights) {
        List<Partition> left =
                changed.filter(partition -> partition.count() > 0).toList();
        if (left.isEmpty()) {
            throw new LearnException("of " + count() + " rows none would be left; give more rows, or a larger share");
        }
        return new Dataset(stored, target, left, transforms, gap, hasWeights, traits);
    }

    private List<Ranks> ranks() {
        List<Long> total = counts();
        List<Ranks> ranks = new ArrayList<>();
        List<Long> before = countsOf(List.of());
        for (Partition partition : partitions) {
            ranks.add(new Ranks(before, total));
            before = plus(before, partition);
        }
        return ranks;
    }

    private List<Long> countsOf(List<Partition> some) {
        List<Long> counts = Collections.nCopies(target.strata(), 0L);
        for (Partition partition : some) {
            counts = plus(counts, partition);
        }
        return counts;
    }

    private static List<Long> plus(List<Long> counts, Partition partition) {
        return IntStream.range(0, counts.size())
                .mapToObj(stratum -> counts.get(stratum) + partition.rows().get(stratum))
                .toList();
    }

    /** The same rows after one more step. */
    public Dataset with(Transform next) {
        List<Transform> all =
                Stream.concat(transforms.stream(), Stream.of(next)).toList();
        return new Dataset(stored, target, partitions, all, next.fills() ? Optional.empty() : gap, isWeighted, traits);
    }

    /** For workers. */
    public Examples transformed(Examples examples) {
        Examples sparse = transformedSparsely(examples);
        return sparse.with(sparse.rows().dense());
    }

    /** For workers. */
    public Examples transformedSparsely(Examples examples) {
        Rows rows = examples.rows();
        for (Transform transform : transforms) {
            rows = transform.applySparse(rows);
        }
        return examples.with(rows);
    }

    /** Deletes the stored rows, also for the datasets that were split off. Graphs that have read them keep them. */
    public void delete(Session session) {
        partitions.stream().map(Partition::graph).distinct().map(GraphId::new).forEach(session::delete);
    }

    /** Checks for whoever is to be fitted to it, who is named in the errors, as in "a forest". */
    public Needs neededBy(String learner) {
        return new Needs(this, learner);
    }
}
