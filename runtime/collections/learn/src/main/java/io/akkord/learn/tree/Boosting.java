package io.akkord.learn.tree;

import io.akkord.api.Task;
import io.akkord.api.internal.Added;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Needs;
import io.akkord.learn.data.Split;
import io.akkord.learn.data.Target;
import io.akkord.learn.fitting.DatasetShards;
import io.akkord.learn.fitting.FormerLearners;
import io.akkord.learn.fitting.Require;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.tree.internal.rows.Footprint;
import io.akkord.learn.tree.lightgbm.BoostedRounds;
import io.akkord.learn.tree.lightgbm.BoostingLoss;
import io.akkord.learn.tree.lightgbm.BoostingOptions;
import io.akkord.learn.tree.lightgbm.BoostingPlan;
import io.akkord.learn.tree.lightgbm.Growth;
import io.akkord.learn.tree.lightgbm.TreeDetails;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gradient boosting, for classes or a number: each round adds a tree that corrects the earlier ones, and with more than two classes one
 * for each. LightGBM grows the trees. Rows may be sparse and have weights and missing values, and texts are split as categories. Every
 * tree sees all rows as long as their bins fit into a worker's memory. Each checkpointed task grows a stretch of rounds.
 */
public record Boosting(
        int rounds,
        double rate,
        Growth growth,
        int stretch,
        long pileBytes,
        long seed,
        @Added Optional<BoostingOptions> options)
        implements Learner {

    private static final System.Logger LOG = System.getLogger(Boosting.class.getName());
    private static final double USUAL_RATE = 0.1;
    private static final int USUAL_LEAVES = 31;
    private static final int USUAL_LEAF_ROWS = 20;
    private static final int USUAL_STRETCH = 100;

    public Boosting(int rounds, double rate, Growth growth, int stretch, long pileBytes, long seed) {
        this(rounds, rate, growth, stretch, pileBytes, seed, Optional.empty());
    }

    public Boosting {
        Require.atLeast("the number of rounds", rounds, 1);
        Require.share("the learning rate", rate);
        Require.atLeast("the number of trees in a stretch", stretch, 1);
        DatasetShards.check(pileBytes);
    }

    /** With a learning rate of 0.1, and trees of at most 31 leaves with 20 rows or more. */
    public static Boosting ofRounds(int rounds) {
        return new Boosting(
                rounds,
                USUAL_RATE,
                Growth.of(USUAL_LEAVES, USUAL_LEAF_ROWS),
                USUAL_STRETCH,
                DatasetShards.USUAL_BYTES,
                0);
    }

    /** The share of its correction that a round applies. */
    public Boosting withRate(double value) {
        return new Boosting(rounds, value, growth, stretch, pileBytes, seed, options);
    }

    /** The most splits between the root and a leaf; any number unless given. */
    public Boosting withDepth(int depth) {
        return with(growth.withDepth(depth));
    }

    /** The most leaves of a tree. */
    public Boosting withLeaves(int leaves) {
        return with(growth.withLeaves(leaves));
    }

    /** The fewest rows that a leaf has. */
    public Boosting withLeafRows(int rows) {
        return with(growth.withLeafRows(rows));
    }

    /** The share of the features that a split chooses from; all unless given. */
    public Boosting withFeatureShare(double share) {
        return with(growth.withFeatureShare(share));
    }

    /**
     * Sets how many trees one task grows, which is what a kill loses. By default, which the value 100 stands for, it grows 100 trees,
     * or more if the data is so small that they take only seconds.
     */
    public Boosting withStretch(int most) {
        return new Boosting(rounds, rate, growth, most, pileBytes, seed, options);
    }

    /**
     * Divides data of more than so many {@linkplain Dataset#bytes() bytes} into random shards, of which each tree sees one. That may
     * cost accuracy. By default, which the value 32 MiB stands for, only data that exceeds a worker's working memory is divided.
     */
    public Boosting withShardBytes(long bytes) {
        return new Boosting(rounds, rate, growth, stretch, bytes, seed, options);
    }

    /** This is the earlier name of {@link #withShardBytes}. */
    public Boosting withPileBytes(long bytes) {
        return withShardBytes(bytes);
    }

    public Boosting withSeed(long value) {
        return new Boosting(rounds, rate, growth, stretch, pileBytes, value, options);
    }

    /** Predicts the median of a number instead of its mean, which outliers do not disturb. */
    public Boosting withAbsoluteLoss() {
        return with(given().withLoss(new BoostingLoss(BoostingLoss.Kind.ABSOLUTE, 0, 0.5)));
    }

    /** Predicts a quantile of a number. With 0.9, nine in ten labels are at most the prediction. */
    public Boosting withQuantileLoss(double quantile) {
        Require.that(quantile > 0 && quantile < 1, "the quantile", quantile, "a number between 0 and 1");
        return with(given().withLoss(new BoostingLoss(BoostingLoss.Kind.QUANTILE, 0, quantile)));
    }

    /** Predicts the mean of counts or rates. Labels must not be negative, and predictions are always positive. */
    public Boosting withPoissonLoss() {
        return with(given().withLoss(new BoostingLoss(BoostingLoss.Kind.POISSON, 0, 0)));
    }

    /** Splits these numeric features as categories without an order, as it always does with texts. */
    public Boosting withCategories(String... features) {
        return with(given().withCategories(List.of(features)));
    }

    /**
     * Stops when the validation loss has not improved for so many rounds, and keeps the rounds up to the best one. Unless other
     * validation rows are given, a tenth of the rows is set aside.
     */
    public Boosting withEarlyStopping(int patience) {
        Require.atLeast("the patience", patience, 1);
        return with(given().withPatience(patience));
    }

    /** Sets this share of the rows aside for validation, and records the {@linkplain Model#learningCurve() loss of each round}. */
    public Boosting withValidationShare(double share) {
        Require.that(share > 0 && share < 1, "the validation share", share, "a number between 0 and 1");
        return with(given().withValidation(share, Optional.empty()));
    }

    /** Validates on these rows, and records the loss of each round. They go through the same steps as the training rows. */
    public Boosting withValidation(Dataset rows) {
        return with(given().withValidation(0, Optional.of(rows)));
    }

    private BoostingOptions given() {
        return options.orElse(BoostingOptions.NONE);
    }

    private Boosting with(BoostingOptions other) {
        return new Boosting(rounds, rate, growth, stretch, pileBytes, seed, Optional.of(other));
    }

    private Boosting with(Growth other) {
        return new Boosting(rounds, rate, other, stretch, pileBytes, seed, options);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        Needs needs = data.neededBy("boosting").labels();
        if (given().loss().isPresent()) {
            data.neededBy("this loss of boosting").labels(Target.Kind.NUMBER);
        }
        List<String> categories = Stream.concat(given().categories().stream(), data.layout().texts().stream())
                .distinct()
                .toList();
        if (!categories.isEmpty()) {
            return Prepare.steps(new CategoryEncoding(categories))
                    .then(withCategories())
                    .fit(data);
        }
        needs.numbers();
        Optional<Split> split = given().split(data, seed);
        Dataset training = split.map(Split::training).orElse(data);
        Optional<Dataset> validation = split.map(Split::test);
        BoostingLoss loss = given().loss().orElseGet(() -> BoostingLoss.usualFor(data.target()));
        Footprint footprint = BoostingPlan.footprint(
                data, training.count() + validation.map(Dataset::count).orElse(0L), loss);
        BoostingPlan plan = new BoostingPlan(
                rounds,
                rate,
                growth.unlessGiven(1),
                loss,
                CategoryEncoding.columnsOf(data),
                given().patience(),
                seed,
                footprint);
        Task<Integer> shards = footprint.shards(training, pileBytes, rounds, "rounds");
        int trees = stretch == USUAL_STRETCH ? Math.max(stretch, BoostingPlan.treesOfATask(data)) : stretch;
        Task<Model> model = Task.combine(
                Boosting::model,
                Task.literal(data),
                Task.literal(plan),
                shards,
                plan.tasks(data, split, trees, shards));
        return options.isPresent()
                ? model
                : FormerLearners.superseded("boosting", model, () -> FormerTrees.fit(this, data));
    }

    /** For workers. */
    public static Model model(Dataset data, BoostingPlan plan, int shards, List<BoostedRounds> stretches) {
        BoostedRounds all = plan.join(stretches);
        if (all.curve().kept() == 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "boosting has found no split, so its model predicts the same for all rows; give more rows, or a lower withLeafRows");
        }
        Optional<LearningCurve> curve =
                Optional.of(all.curve()).filter(losses -> !losses.validation().isEmpty());
        return new TreeModel(
                data.layout(),
                data.target(),
                false,
                all.trees(),
                Optional.of(new TreeDetails(plan.loss().objective(data.target()), shards, curve)));
    }
}
