package io.akkord.learn.internal.fitting;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Split;
import io.akkord.learn.data.internal.DataAccess;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The splits that a learner makes of its own training rows. They follow the times or groups of the dataset where that is possible. */
public final class InnerSplits {

    private static final System.Logger LOG = System.getLogger(InnerSplits.class.getName());

    private InnerSplits() {}

    /** Sets validation rows aside. The first fold of a cross-validation may have too few times or groups, and is then split at random. */
    public static Split validation(Dataset data, double share, long seed) {
        try {
            return data.split(share, seed);
        } catch (LearnException tooFew) {
            Split random = withoutSplitKey(data).split(share, seed);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the training validates on random rows, which may make it stop late, because "
                            + tooFew.getMessage());
            return random;
        }
    }

    /** Returns the folds by time or by group if each of them learns every class and one tests it, and stratified folds otherwise. */
    public static List<Split> foldsWithAllClasses(Dataset data, int count, long seed) {
        List<Split> folds;
        try {
            folds = data.folds(count, seed);
        } catch (LearnException tooFew) {
            return randomFolds(data, count, seed);
        }
        return DataAccess.INSTANCE.splitKey(data).isEmpty() || haveAllClasses(data, folds)
                ? folds
                : randomFolds(data, count, seed);
    }

    private static List<Split> randomFolds(Dataset data, int count, long seed) {
        List<Split> random = withoutSplitKey(data).folds(count, seed);
        LOG.log(
                System.Logger.Level.WARNING,
                "the probabilities are calibrated on random folds, which may make them too confident,"
                        + " because there are too few times or groups with each class; add such rows, or train without probabilities");
        return random;
    }

    private static boolean haveAllClasses(Dataset data, List<Split> folds) {
        Set<Integer> all = classesOf(data);
        return folds.stream().allMatch(fold -> classesOf(fold.training()).equals(all))
                && folds.stream()
                                .flatMap(fold -> classesOf(fold.test()).stream())
                                .distinct()
                                .count()
                        == all.size();
    }

    private static Set<Integer> classesOf(Dataset data) {
        List<Long> counts = data.counts();
        return IntStream.range(0, counts.size())
                .filter(label -> counts.get(label) > 0)
                .boxed()
                .collect(Collectors.toSet());
    }

    /** Returns the same rows without their key, so that they are split at random within each class. */
    private static Dataset withoutSplitKey(Dataset data) {
        return new Dataset(
                data.stored(),
                data.target(),
                data.partitions(),
                data.transforms(),
                data.gap(),
                data.isWeighted(),
                Optional.empty(),
                data.unlearnable(),
                data.mergedColumns(),
                data.isSplit());
    }
}
