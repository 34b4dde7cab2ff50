package io.akkord.learn.tree;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.internal.fitting.DatasetShards;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.OneHot;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.tree.internal.forest.ForestPlan;
import io.akkord.learn.tree.internal.lightgbm.Growth;
import io.akkord.learn.tree.internal.lightgbm.Objective;
import io.akkord.learn.tree.internal.lightgbm.Tree;
import java.util.List;
import java.util.Optional;

/**
 * Fits a random forest for classification or regression. Each tree is grown with exact splits on a bootstrap sample,
 * choosing from a random subset of the features at each split.
 *
 * <p>Rows may be sparse and have sample weights and missing values. String features are one-hot encoded automatically.
 * Every tree samples from all rows, which must fit into a worker's memory unless you call {@link #withShardBytes}. Each
 * task grows 10 to 25 trees and checkpoints them.
 *
 * <pre>{@code
 * Dataset data = Datasets.in(akkord).of(Tables.in(akkord).csv("wine.csv")).classes("cultivar");
 * Model model = akkord.compute(Forest.ofTrees(100).withLeafRows(5).fit(data));
 * System.out.println(model.importance());
 * }</pre>
 *
 * @param trees the number of trees
 * @param growth the limits on the growth of each tree
 * @param shardBytes the shard size that {@link #withShardBytes} sets
 * @param seed the random seed
 * @param leaves the limit that {@link #withLeaves} sets; without it, the limit depends on the number of trees
 */
public record Forest(int trees, Growth growth, Optional<Long> shardBytes, long seed, Optional<Integer> leaves)
        implements Learner {

    /** The lowest limit that is chosen by default. */
    private static final int USUAL_LEAVES = 4096;

    /** So many take about 170 MB. */
    private static final int LEAVES_OF_ALL_TREES = 1 << 22;

    /** Creates a learner, requiring at least one tree and a valid shard size. */
    public Forest {
        Require.atLeast("the number of trees", trees, 1);
        shardBytes.ifPresent(DatasetShards::check);
    }

    /**
     * Creates a learner with the given number of trees ({@code n_estimators} in scikit-learn). Trees grow until their
     * leaves are pure or they reach the {@linkplain #withLeaves leaf limit}.
     *
     * <p>The dataset's target determines whether the forest acts like scikit-learn's {@code RandomForestClassifier} or
     * {@code RandomForestRegressor}.
     *
     * @param trees the number of trees, which also determines the default leaf limit
     * @throws io.akkord.learn.data.LearnException if {@code trees} is less than 1
     */
    public static Forest ofTrees(int trees) {
        return new Forest(trees, Growth.of(USUAL_LEAVES, 1), Optional.empty(), 0, Optional.empty());
    }

    /**
     * Returns a copy with the given maximum tree depth ({@code max_depth} in scikit-learn). The depth is unlimited by
     * default.
     *
     * @param depth the depth limit, which applies in addition to the {@linkplain #withLeaves leaf limit}
     * @throws io.akkord.learn.data.LearnException if the depth is less than 1
     */
    public Forest withDepth(int depth) {
        return with(growth.withDepth(depth));
    }

    /**
     * Returns a copy with the given maximum number of leaves per tree ({@code max_leaf_nodes} in scikit-learn). Splits
     * with the highest gain are made first. The default is about four million divided by the number of trees, clamped
     * to the range 4,096 to 131,072.
     *
     * @param most the leaf limit, from 2 to 131,072
     * @throws io.akkord.learn.data.LearnException if the limit is out of range
     */
    public Forest withLeaves(int most) {
        return new Forest(trees, growth.withLeaves(most), shardBytes, seed, Optional.of(most));
    }

    /**
     * Returns a copy with the given minimum number of sampled rows per leaf ({@code min_samples_leaf} in scikit-learn).
     * The default is 1.
     *
     * @param rows the minimum leaf size; larger leaves reduce overfitting, but can prevent all splits in a small
     *     dataset
     * @throws io.akkord.learn.data.LearnException if {@code rows} is less than 1
     */
    public Forest withLeafRows(int rows) {
        return with(growth.withLeafRows(rows));
    }

    /**
     * Returns a copy that considers the given fraction of the features at each split ({@code max_features} in
     * scikit-learn). By default, classification considers the square root of the feature count, and regression
     * considers all features.
     *
     * @param share a fraction greater than 0 and at most 1
     * @throws io.akkord.learn.data.LearnException if the fraction is out of range
     */
    public Forest withFeatureShare(double share) {
        return with(growth.withFeatureShare(share));
    }

    /**
     * Returns a copy that divides datasets above the given {@linkplain Dataset#bytes() size} into random shards. Each
     * tree then uses only one shard, which may reduce accuracy.
     *
     * <p>There are more shards if a worker's working memory calls for them. By default, such data is refused.
     */
    public Forest withShardBytes(long bytes) {
        return new Forest(trees, growth, Optional.of(bytes), seed, leaves);
    }

    /** Returns a copy with the given random seed ({@code random_state} in scikit-learn). The default is 0. */
    public Forest withSeed(long value) {
        return new Forest(trees, growth, shardBytes, value, leaves);
    }

    private Forest with(Growth other) {
        return new Forest(trees, other, shardBytes, seed, leaves);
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
        if (leaves.isEmpty()) {
            chosen = chosen.withLeaves(Math.clamp(LEAVES_OF_ALL_TREES / trees, USUAL_LEAVES, Growth.MOST_LEAVES));
        }
        ForestPlan plan = ForestPlan.of(data, trees, chosen, seed);
        Task<Integer> shards = plan.footprint().shards(data, shardBytes, trees, "trees");
        return Task.combine(Forest::model, Task.literal(data), shards, plan.tasks(data, shards));
    }

    /** Builds the model from the completed trees. */
    @WorkerCallable
    static Model model(Dataset data, int shards, List<List<Tree>> groups) {

        return new TreeModel(
                data.layout(),
                data.target(),
                true,
                groups.stream().flatMap(List::stream).toList(),
                Objective.usualFor(data.target(), true),
                shards,
                Optional.empty());
    }
}
