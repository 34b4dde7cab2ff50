package io.akkord.learn.data;

import io.akkord.api.GraphId;
import io.akkord.api.Parts;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.internal.Cut;
import io.akkord.learn.data.internal.Deal;
import io.akkord.learn.data.internal.Partition;
import io.akkord.learn.data.internal.Ranks;
import io.akkord.learn.data.internal.SplitKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Refers to validated examples that are stored in partitions, so that every task of every training reads the same rows.
 * Create datasets with {@code Datasets}.
 *
 * <p>A dataset is a small, immutable reference that can be sent to workers. Splitting and sampling do not copy the
 * stored rows. A task that returns further tasks should pass on the dataset that it received unchanged.
 *
 * <pre>{@code
 * Dataset data = Datasets.in(akkord).of(Tables.in(akkord).csv("wine.csv")).classes("cultivar");
 * Split split = data.split(0.2, 1);
 * List<Split> folds = split.training().folds(5, 0);
 * }</pre>
 *
 * @param stored the layout of the rows before any transform
 * @param target the label to predict
 * @param partitions references to the stored partitions
 * @param transforms the fitted preprocessing steps, applied in order when rows are read
 * @param gap a description of the first missing number, or empty if no number can be missing
 * @param isWeighted whether the rows have sample weights
 * @param splitKey the time or group column by which the rows are split
 * @param unlearnable why a model can be evaluated on the labels, but not fitted to them
 * @param mergedColumns the features in which different integers of the table have become the same double
 * @param isSplit whether the rows are from one side of a split or fold, whose other side may lack some rare categories
 */
public record Dataset(
        Layout stored,
        Target target,
        List<Partition> partitions,
        List<Transform> transforms,
        Optional<String> gap,
        boolean isWeighted,
        Optional<SplitKey> splitKey,
        Optional<String> unlearnable,
        Optional<List<String>> mergedColumns,
        boolean isSplit) {

    /** Rows with fewer features are always dense. */
    private static final int FEWEST_SPARSE_FEATURES = 64;

    /** Rows are sparse if at most this share of their numbers has to be stored. */
    private static final double MOST_DENSITY = 1 / 3.0;

    /** Creates a dataset reference without a split key, whose labels can be learned. */
    public Dataset(
            Layout stored,
            Target target,
            List<Partition> partitions,
            List<Transform> transforms,
            Optional<String> gap,
            boolean isWeighted) {
        this(
                stored,
                target,
                partitions,
                transforms,
                gap,
                isWeighted,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    /** Creates a dataset reference with immutable copies of the lists. */
    public Dataset {
        partitions = List.copyOf(partitions);
        transforms = List.copyOf(transforms);
    }

    /** Returns the layout of the rows after all transforms. */
    public Layout layout() {
        return transforms.isEmpty() ? stored : transforms.getLast().layout();
    }

    /** Returns the number of rows without reading them. */
    public long count() {
        return partitions.stream().mapToLong(Partition::count).sum();
    }

    /** Returns the number of rows in each class, or a single total if the target has no classes. */
    public List<Long> counts() {
        return countsOf(partitions);
    }

    /**
     * Estimates the memory size of the numeric data in bytes. For {@linkplain #isSparse() sparse} rows, only stored
     * values count.
     */
    public long bytes() {
        double features = isSparse()
                ? storedPerRow() * (Double.BYTES + Integer.BYTES) + Integer.BYTES
                : (double) layout().width() * Double.BYTES;
        return (long) (count() * (features + 2 * Double.BYTES));
    }

    /**
     * Returns whether {@link #sparseTasks()} produces sparse rows. Rows are sparse if the transforms produce at least
     * 64 features and at most a third of the values are nonzero.
     */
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

    /** Returns one task per partition that reads and transforms its examples, always producing dense rows. */
    public List<Task<Examples>> tasks() {
        return tasks(false);
    }

    /** Returns one task per partition, for a learner that accepts both dense and sparse rows. */
    public List<Task<Examples>> sparseTasks() {
        return tasks(isSparse());
    }

    private List<Task<Examples>> tasks(boolean sparse) {
        Task<Dataset> self = Task.literal(this);
        return partitions.stream()
                .map(partition -> partition.read(target))
                .map(read -> sparse
                        ? Task.combine(Dataset::transformedSparsely, self, read)
                        : transforms.isEmpty() ? read : Task.combine(Dataset::transformed, self, read))
                .toList();
    }

    /** Returns a single task that produces all examples, which must fit into one worker's memory. */
    public Task<Examples> whole() {
        return joined(tasks());
    }

    private static Task<Examples> joined(List<Task<Examples>> all) {
        return all.size() == 1 ? all.getFirst() : Task.gather(all).map(Examples::joined);
    }

    /**
     * Returns tasks that distribute the examples randomly among shards. Each shard has the class proportions of the
     * dataset, regardless of how the rows are sorted. Shard sizes differ by at most one row, and rows keep their order
     * within a shard.
     *
     * <p>With more than one shard, computing the tasks shuffles all rows. Each shard must fit into one worker's memory.
     *
     * @param piles the number of shards, from 1 to the number of rows
     * @param seed the random seed for assigning rows to shards
     * @return one lazy task per shard, which produces dense rows
     * @throws LearnException if the number of shards is out of range
     */
    public List<Task<Examples>> dealt(int piles, long seed) {
        return dealt(tasks(), piles, seed);
    }

    /** Returns shards like {@link #dealt}, for a learner that accepts both dense and sparse rows. */
    public List<Task<Examples>> sparseShards(int shards, long seed) {
        return dealt(sparseTasks(), shards, seed);
    }

    private List<Task<Examples>> dealt(List<Task<Examples>> all, int piles, long seed) {
        if (piles < 1 || piles > count()) {
            throw new LearnException(
                    count() + " rows cannot be divided into " + piles + " shards; give 1 to " + count());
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

    /**
     * Splits the dataset into a training set and a test set without copying rows.
     *
     * <p>By default, the split is random and stratified, and leaves at least one training row in each class. If the
     * dataset has a time column, the latest rows form the test set. If it has a group column, entire groups form the
     * test set.
     *
     * <p>The default split corresponds to {@code train_test_split} with {@code stratify} in scikit-learn. The number of
     * test rows is rounded separately for each class, so a rare class may be absent from the test set.
     *
     * @param testShare the fraction of rows to hold out, strictly between 0 and 1
     * @param seed the random seed; equal seeds produce equal splits
     * @throws LearnException if the fraction is out of range or either set would be empty
     * @see #folds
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
     * Returns the splits for k-fold cross-validation.
     *
     * <p>By default, folds are stratified and each row belongs to exactly one test set. With a group column, each test
     * set consists of entire groups. With a time column, the test sets are consecutive periods and each training set
     * contains the earlier rows. A rare class may be absent from a training set.
     *
     * <p>With class labels, the default folds correspond to {@code StratifiedKFold} with {@code shuffle=True} in
     * scikit-learn. No stored rows are copied.
     *
     * @param folds the number of folds, from 2 to the number of rows
     * @param seed the random seed; equal seeds produce equal folds
     * @return one split per fold
     * @throws LearnException if the number of folds is out of range
     * @see io.akkord.learn.evaluate.CrossValidation
     */
    public List<Split> folds(int folds, long seed) {
        if (folds < 2 || folds > count()) {
            throw new LearnException("cannot create " + folds + " folds of " + count() + " rows; give 2 to " + count());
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

    /**
     * Returns a stratified random sample, rounding the size of each class up. For a fixed seed, a larger sample
     * contains every smaller sample.
     *
     * <p>Rows are drawn without replacement and are not copied. Sampling ignores the time or group column, so a sample
     * may contain only part of a group.
     *
     * @param share the fraction of rows to keep, greater than 0 and at most 1
     * @param seed the random seed; equal seeds produce equal samples
     * @return the sample, or this dataset if the fraction is 1
     * @throws LearnException if the fraction is out of range
     */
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
            throw new LearnException("the share is " + share + "; use a fraction between 0 and 1, such as 0.2");
        }
    }

    private Split around(long seed, List<Long> from, List<Long> to) {
        return new Split(
                cut(seed, from, to, false).asSide(), cut(seed, from, to, true).asSide());
    }

    private Dataset cut(long seed, List<Long> from, List<Long> to, boolean inside) {
        List<Ranks> ranks = ranks();
        return withPartitions(
                IntStream.range(0, partitions.size())
                        .mapToObj(i -> partitions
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
        return new Dataset(
                stored, target, left, transforms, gap, hasWeights, splitKey, unlearnable, mergedColumns, isSplit);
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

    /** Returns a dataset that applies one more fitted preprocessing step to the same stored rows. */
    public Dataset with(Transform next) {
        List<Transform> all =
                Stream.concat(transforms.stream(), Stream.of(next)).toList();
        return new Dataset(
                stored,
                target,
                partitions,
                all,
                next.fills() ? Optional.empty() : gap,
                isWeighted,
                splitKey,
                unlearnable,
                mergedColumns,
                isSplit);
    }

    /** Applies all transforms and returns dense rows. */
    @WorkerCallable
    Examples transformed(Examples examples) {
        Examples sparse = transformedSparsely(examples);
        return sparse.with(sparse.rows().dense());
    }

    /** Applies all transforms and returns rows that may be sparse. */
    @WorkerCallable
    Examples transformedSparsely(Examples examples) {
        Rows rows = examples.rows();

        for (Transform transform : transforms) {
            rows = (isSplit ? transform.allowingUnknownCategories() : transform).applySparse(rows);
        }
        return examples.with(rows);
    }

    /** Returns the same rows as one side of a split, whose other side may lack some rare categories. */
    Dataset asSide() {
        return new Dataset(
                stored, target, partitions, transforms, gap, isWeighted, splitKey, unlearnable, mergedColumns, true);
    }

    /**
     * Deletes the stored rows, which also invalidates all splits and samples of this dataset. Graphs that have already
     * read the rows keep them.
     */
    public void delete(Session session) {
        partitions.stream().map(Partition::graph).distinct().map(GraphId::new).forEach(session::delete);
    }

    /**
     * Returns a checker with which a learner validates its training data.
     *
     * @param learner the learner's name in error messages, such as "a forest"
     */
    public Needs neededBy(String learner) {
        return new Needs(this, learner);
    }
}
