package io.akkord.learn.tree;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Needs;
import io.akkord.learn.data.Split;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.DatasetShards;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.tree.internal.lightgbm.BoostedRounds;
import io.akkord.learn.tree.internal.lightgbm.BoostingLoss;
import io.akkord.learn.tree.internal.lightgbm.BoostingOptions;
import io.akkord.learn.tree.internal.lightgbm.BoostingPlan;
import io.akkord.learn.tree.internal.lightgbm.Growth;
import io.akkord.learn.tree.internal.rows.Footprint;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fits gradient-boosted trees for classification or regression with LightGBM. Each round adds a tree that corrects the
 * earlier trees, or one tree per class if there are more than two classes.
 *
 * <p>Rows may be sparse and have sample weights and missing values. String features are treated as categories. Every
 * tree uses all rows, whose binned form must fit into a worker's memory unless you call {@link #withShardBytes}.
 * Training is checkpointed after each group of rounds. Workers need OpenMP, but prediction needs no native library.
 *
 * <pre>{@code
 * Dataset data = Datasets.in(akkord).of(Tables.in(akkord).csv("wine.csv")).classes("cultivar");
 * Model model = akkord.compute(Boosting.ofRounds(500).withRate(0.05).withEarlyStopping(20).fit(data));
 * }</pre>
 *
 * @param rounds the maximum number of boosting rounds
 * @param rate the learning rate
 * @param growth the limits on the growth of each tree
 * @param stretch the number of trees per task that {@link #withStretch} sets
 * @param shardBytes the shard size that {@link #withShardBytes} sets
 * @param seed the random seed
 * @param options the loss, categorical features and validation settings, if any are set
 */
public record Boosting(
        int rounds,
        double rate,
        Growth growth,
        Optional<Integer> stretch,
        Optional<Long> shardBytes,
        long seed,
        BoostingOptions options)
        implements Learner {

    private static final System.Logger LOG = System.getLogger(Boosting.class.getName());
    private static final double USUAL_RATE = 0.1;
    private static final int USUAL_LEAVES = 31;
    private static final int USUAL_LEAF_ROWS = 20;
    private static final int USUAL_STRETCH = 100;

    /** Creates a learner, rejecting hyperparameters that are out of range. */
    public Boosting {
        Require.atLeast("the number of rounds", rounds, 1);
        Require.share("the learning rate", rate);
        stretch.ifPresent(trees -> Require.atLeast("the number of trees per task (withStretch)", trees, 1));
        shardBytes.ifPresent(DatasetShards::check);
    }

    /**
     * Creates a learner with the given number of rounds, a learning rate of 0.1, and at most 31 leaves of at least 20
     * rows per tree.
     *
     * @param rounds the maximum number of rounds ({@code num_iterations} in LightGBM)
     * @throws io.akkord.learn.data.LearnException if {@code rounds} is less than 1
     * @see #withEarlyStopping
     */
    public static Boosting ofRounds(int rounds) {
        return new Boosting(
                rounds,
                USUAL_RATE,
                Growth.of(USUAL_LEAVES, USUAL_LEAF_ROWS),
                Optional.empty(),
                Optional.empty(),
                0,
                BoostingOptions.NONE);
    }

    /**
     * Returns a copy with the given learning rate, which must be greater than 0 and at most 1. The default is 0.1.
     *
     * @param value the factor that scales each tree ({@code learning_rate} in LightGBM); lower rates need more rounds
     * @throws io.akkord.learn.data.LearnException if the rate is out of range
     */
    public Boosting withRate(double value) {
        return new Boosting(rounds, value, growth, stretch, shardBytes, seed, options);
    }

    /**
     * Returns a copy with the given maximum tree depth ({@code max_depth} in scikit-learn). The depth is unlimited by
     * default.
     *
     * @param depth the depth limit, which applies in addition to the {@linkplain #withLeaves leaf limit}
     * @throws io.akkord.learn.data.LearnException if the depth is less than 1
     */
    public Boosting withDepth(int depth) {
        return with(growth.withDepth(depth));
    }

    /**
     * Returns a copy with the given maximum number of leaves per tree ({@code max_leaf_nodes} in scikit-learn). The
     * default is 31.
     *
     * @param leaves the leaf limit, from 2 to 131,072 ({@code num_leaves} in LightGBM)
     * @throws io.akkord.learn.data.LearnException if the limit is out of range
     */
    public Boosting withLeaves(int leaves) {
        return with(growth.withLeaves(leaves));
    }

    /**
     * Returns a copy with the given minimum number of rows per leaf ({@code min_samples_leaf} in scikit-learn). The
     * default is 20.
     *
     * @param rows the minimum leaf size; larger leaves reduce overfitting, but can prevent all splits in a small
     *     dataset
     * @throws io.akkord.learn.data.LearnException if {@code rows} is less than 1
     */
    public Boosting withLeafRows(int rows) {
        return with(growth.withLeafRows(rows));
    }

    /**
     * Returns a copy that considers the given fraction of the features at each split ({@code max_features} in
     * scikit-learn). The default is 1.
     *
     * @param share a fraction greater than 0 and at most 1
     * @throws io.akkord.learn.data.LearnException if the fraction is out of range
     */
    public Boosting withFeatureShare(double share) {
        return with(growth.withFeatureShare(share));
    }

    /**
     * Returns a copy that grows the given number of trees per task, which bounds the work that a crash loses.
     *
     * <p>By default, a task grows 100 trees, or more if the dataset is so small that they take only seconds.
     */
    public Boosting withStretch(int most) {
        return new Boosting(rounds, rate, growth, Optional.of(most), shardBytes, seed, options);
    }

    /**
     * Returns a copy that divides datasets above the given {@linkplain Dataset#bytes() size} into random shards. Each
     * tree then uses only one shard, which may reduce accuracy.
     *
     * <p>There are more shards if a worker's working memory calls for them. By default, such data is refused.
     */
    public Boosting withShardBytes(long bytes) {
        return new Boosting(rounds, rate, growth, stretch, Optional.of(bytes), seed, options);
    }

    /**
     * Same as {@link #withShardBytes}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public Boosting withPileBytes(long bytes) {
        return withShardBytes(bytes);
    }

    /** Returns a copy with the given random seed ({@code random_state} in scikit-learn). The default is 0. */
    public Boosting withSeed(long value) {
        return new Boosting(rounds, rate, growth, stretch, shardBytes, value, options);
    }

    /**
     * Returns a copy that minimizes the absolute error. The model then predicts the median, which is robust to
     * outliers.
     *
     * <p>This loss replaces any loss selected earlier and applies only to regression. {@link #fit} rejects a dataset
     * with class labels.
     */
    public Boosting withAbsoluteLoss() {
        return with(options.withLoss(new BoostingLoss(BoostingLoss.Kind.ABSOLUTE, 0, 0.5)));
    }

    /**
     * Returns a copy that predicts a quantile strictly between 0 and 1. With 0.9, about nine in ten labels are at most
     * the prediction.
     *
     * <p>This loss replaces any loss selected earlier and applies only to regression. {@link #fit} rejects a dataset
     * with class labels.
     *
     * @param quantile the quantile to predict, where 0.5 is the median ({@code alpha} in LightGBM)
     * @throws io.akkord.learn.data.LearnException if the quantile is out of range
     */
    public Boosting withQuantileLoss(double quantile) {
        Require.that(quantile > 0 && quantile < 1, "the quantile", quantile, "a number between 0 and 1");
        return with(options.withLoss(new BoostingLoss(BoostingLoss.Kind.QUANTILE, 0, quantile)));
    }

    /**
     * Returns a copy that minimizes the Poisson loss, for counts or rates. Labels must not be negative, and predictions
     * are always positive.
     *
     * <p>This loss replaces any loss selected earlier and applies only to regression. {@link #fit} rejects a dataset
     * with class labels.
     */
    public Boosting withPoissonLoss() {
        return with(options.withLoss(new BoostingLoss(BoostingLoss.Kind.POISSON, 0, 0)));
    }

    /**
     * Returns a copy that treats the given numeric features as unordered categories. String features are always
     * categorical.
     *
     * @param features the names of features that contain codes, such as postal codes; training rejects integers above
     *     2^53
     */
    public Boosting withCategories(String... features) {
        return with(options.withCategories(List.of(features)));
    }

    /**
     * Returns a copy that stops when the validation loss has not improved for {@code patience} rounds, and keeps the
     * rounds up to the best loss. By default, 10% of the rows are held out for validation.
     *
     * <p>Early stopping is disabled by default. The validation losses are available from {@link Model#learningCurve()}.
     *
     * @param patience the number of rounds to wait for an improvement ({@code early_stopping_round} in LightGBM)
     * @throws io.akkord.learn.data.LearnException if {@code patience} is less than 1
     * @see #withValidationShare
     */
    public Boosting withEarlyStopping(int patience) {
        Require.atLeast("the patience", patience, 1);
        return with(options.withPatience(patience));
    }

    /**
     * Returns a copy that holds out the given fraction of the rows for validation and records a
     * {@linkplain Model#learningCurve() learning curve}.
     *
     * <p>The validation rows are not used for fitting. Validation does not shorten training unless you also call
     * {@link #withEarlyStopping}.
     *
     * @param share a fraction strictly between 0 and 1 ({@code validation_fraction} in scikit-learn)
     * @throws io.akkord.learn.data.LearnException if the fraction is out of range
     */
    public Boosting withValidationShare(double share) {
        Require.that(share > 0 && share < 1, "the validation share", share, "a number between 0 and 1");
        return with(options.withValidation(share, Optional.empty()));
    }

    /**
     * Returns a copy that validates on a separate dataset and records a learning curve. The validation rows pass
     * through the same preprocessing steps as the training rows.
     *
     * @param rows the validation set, which replaces any {@linkplain #withValidationShare validation share} set earlier
     */
    public Boosting withValidation(Dataset rows) {
        return with(options.withValidation(0, Optional.of(rows)));
    }

    private Boosting with(BoostingOptions other) {
        return new Boosting(rounds, rate, growth, stretch, shardBytes, seed, other);
    }

    private Boosting with(Growth other) {
        return new Boosting(rounds, rate, other, stretch, shardBytes, seed, options);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        Needs needs = data.neededBy("boosting").labels();
        if (options.loss().isPresent()) {
            data.neededBy("this boosting loss").labels(Target.Kind.NUMBER);
        }
        List<String> categories = Stream.concat(
                        options.categories().orElse(List.of()).stream(), data.layout().texts().stream())
                .distinct()
                .toList();
        if (!categories.isEmpty()) {
            return Prepare.steps(new CategoryEncoding(categories))
                    .then(withCategories())
                    .fit(data);
        }
        needs.numbers();
        Optional<Split> split = options.split(data, seed);
        Dataset training = split.map(Split::training).orElse(data);
        Optional<Dataset> validation = split.map(Split::test);
        BoostingLoss loss = options.loss().orElseGet(() -> BoostingLoss.usualFor(data.target()));
        Footprint footprint = BoostingPlan.footprint(
                data, training.count() + validation.map(Dataset::count).orElse(0L), loss);
        BoostingPlan plan = new BoostingPlan(
                rounds,
                rate,
                growth.unlessGiven(1),
                loss,
                CategoryEncoding.columnsOf(data),
                options.patience(),
                seed,
                footprint);
        Task<Integer> shards = footprint.shards(training, shardBytes, rounds, "rounds");
        int trees = stretch.orElseGet(() -> Math.max(USUAL_STRETCH, BoostingPlan.treesOfATask(data)));
        return Task.combine(
                Boosting::model,
                Task.literal(data),
                Task.literal(plan),
                shards,
                plan.tasks(data, split, trees, shards));
    }

    /** Builds the model from the completed rounds. */
    @WorkerCallable
    static Model model(Dataset data, BoostingPlan plan, int shards, List<BoostedRounds> stretches) {
        BoostedRounds all = plan.join(stretches);
        if (all.curve().kept() == 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "boosting has found no split, so its model predicts the same for all rows; give more rows, or a lower withLeafRows");
        }
        Optional<LearningCurve> curve =
                Optional.of(all.curve()).filter(losses -> !losses.validation().isEmpty());
        return new TreeModel(
                data.layout(), data.target(), false, all.trees(), plan.loss().objective(data.target()), shards, curve);
    }
}
