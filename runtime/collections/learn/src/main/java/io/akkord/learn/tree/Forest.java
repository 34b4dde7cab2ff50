package io.akkord.learn.tree;

import io.akkord.api.Task;
import io.akkord.api.internal.Added;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.fitting.DatasetShards;
import io.akkord.learn.fitting.FormerLearners;
import io.akkord.learn.fitting.Require;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.OneHot;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.tree.internal.forest.ForestPlan;
import io.akkord.learn.tree.lightgbm.Growth;
import io.akkord.learn.tree.lightgbm.Objective;
import io.akkord.learn.tree.lightgbm.Tree;
import io.akkord.learn.tree.lightgbm.TreeDetails;
import java.util.List;
import java.util.Optional;

/**
 * A random forest, for classes or a number: each tree is grown on a bootstrap sample, with a random choice of features at each split.
 * Splits are exact. Rows may be sparse and have weights and missing values, and texts are one-hot encoded. Each checkpointed task
 * grows 10 to 25 trees, and every tree draws its sample from all rows as long as these fit into a worker's memory.
 *
 * @param leaves is present if the limit of the growth was given although it equals the value that stands for the default
 */
public record Forest(int trees, Growth growth, long pileBytes, long seed, @Added Optional<Integer> leaves)
        implements Learner {

    /** It stands for the default, and is the least that the default allows. */
    private static final int USUAL_LEAVES = 4096;

    /** So many take about 170 MB. */
    private static final int LEAVES_OF_ALL_TREES = 1 << 22;

    public Forest(int trees, Growth growth, long pileBytes, long seed) {
        this(trees, growth, pileBytes, seed, Optional.empty());
    }

    public Forest {
        Require.atLeast("the number of trees", trees, 1);
        DatasetShards.check(pileBytes);
    }

    /** Makes a forest whose trees grow until their leaves are pure, within the limit of {@link #withLeaves}. */
    public static Forest ofTrees(int trees) {
        return new Forest(trees, Growth.of(USUAL_LEAVES, 1), DatasetShards.USUAL_BYTES, 0);
    }

    /** The most splits between the root and a leaf. */
    public Forest withDepth(int depth) {
        return with(growth.withDepth(depth));
    }

    /**
     * Limits the leaves of a tree; the splits that gain most are made first. By default the trees share four million leaves, and each
     * may have between 4,096 and 131,072.
     */
    public Forest withLeaves(int most) {
        return new Forest(
                trees,
                growth.withLeaves(most),
                pileBytes,
                seed,
                most == USUAL_LEAVES ? Optional.of(most) : Optional.empty());
    }

    /** The fewest rows of its sample that a leaf has; 1 unless given. */
    public Forest withLeafRows(int rows) {
        return with(growth.withLeafRows(rows));
    }

    /** The share of the features that a split chooses from. Unless given: the square root of their number for classes, else all. */
    public Forest withFeatureShare(double share) {
        return with(growth.withFeatureShare(share));
    }

    /**
     * Divides data of more than so many {@linkplain Dataset#bytes() bytes} into random shards, of which each tree sees one. That may
     * cost accuracy. By default, which the value 32 MiB stands for, only data that exceeds a worker's working memory is divided.
     */
    public Forest withShardBytes(long bytes) {
        return new Forest(trees, growth, bytes, seed, leaves);
    }

    /** This is the earlier name of {@link #withShardBytes}. */
    public Forest withPileBytes(long bytes) {
        return withShardBytes(bytes);
    }

    public Forest withSeed(long value) {
        return new Forest(trees, growth, pileBytes, value, leaves);
    }

    private Forest with(Growth other) {
        return new Forest(trees, other, pileBytes, seed, leaves);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        List<String> texts = data.layout().texts();
        if (!texts.isEmpty()) {
            data.neededBy("a forest").labels();
            return Prepare.steps(new OneHot(texts, CategoryEncoding.mostCategories(data)))
                    .then(this)
                    .fit(data);
        }
        data.neededBy("a forest").numbers().labels();
        Growth chosen = growth.unlessGiven(
                data.target().hasClasses() ? 1 / Math.sqrt(data.layout().width()) : 1);
        if (growth.leaves() == USUAL_LEAVES && leaves.isEmpty()) {
            chosen = chosen.withLeaves(
                    Math.max(USUAL_LEAVES, Math.min(Growth.MOST_LEAVES, LEAVES_OF_ALL_TREES / trees)));
        }
        ForestPlan plan = ForestPlan.of(data, trees, chosen, seed);
        Task<Integer> shards = plan.footprint().shards(data, pileBytes, trees, "trees");
        Task<Model> model = Task.combine(Forest::model, Task.literal(data), shards, plan.tasks(data, shards));
        return FormerLearners.superseded("a forest", model, () -> FormerTrees.fit(this, data));
    }

    /** For workers. */
    public static Model model(Dataset data, int shards, List<List<Tree>> groups) {
        TreeDetails details = new TreeDetails(Objective.usualFor(data.target(), true), shards, Optional.empty());
        return new TreeModel(
                data.layout(),
                data.target(),
                true,
                groups.stream().flatMap(List::stream).toList(),
                Optional.of(details));
    }
}
