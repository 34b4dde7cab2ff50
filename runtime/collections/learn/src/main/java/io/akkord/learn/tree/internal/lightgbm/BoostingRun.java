package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.api.StableHash;
import io.akkord.learn.internal.fitting.DatasetShards;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.tree.internal.rows.RowFile;
import io.akkord.learn.tree.internal.rows.RowSource;
import io.akkord.learn.tree.internal.rows.WorkerShare;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * Streams the rows into LightGBM and grows one stretch of rounds.
 *
 * <p>The trees must not depend on the number of threads. Dense rows have their histograms built by column, where one thread sums all
 * rows of a feature. Sparse rows are summed in one block for each thread, so their number of threads follows from the data alone.
 */
final class BoostingRun {

    /** No shard is to have the late, fine corrections for itself. */
    private static final int TURNS_OF_A_SHARD = 3;

    /** With less to do, a thread costs more than it gains. */
    private static final int VALUES_OF_A_THREAD = 40_000;

    private static final int SPARSE_THREADS = 2;
    private static final int TINY_ROWS = 100;

    private final BoostingPlan.Rounds job;
    private final BoostingPlan plan;
    private final BoostingLoss loss;
    private final RowSource training;
    private final @Nullable RowSource validation;
    private final List<Tree> trees = new ArrayList<>();
    private final List<Double> trainingLosses;
    private final List<Double> validationLosses;
    private int bestRound;

    BoostingRun(BoostingPlan.Rounds job, List<RowFile> files) {
        this.job = job;
        plan = job.plan();
        loss = plan.loss();
        training = RowSource.of(files.subList(0, job.trainingFiles()));
        List<RowFile> others = files.subList(job.trainingFiles(), files.size());
        int ofShard = (int)
                DatasetShards.needed(others.stream().mapToLong(RowFile::count).sum(), job.shards());
        validation = others.isEmpty() ? null : RowSource.of(others).sample(ofShard, plan.seed());
        trainingLosses = new ArrayList<>(job.before().training());
        validationLosses = new ArrayList<>(job.before().validation());
        bestRound = job.before().kept();
    }

    BoostedRounds run() {
        if (job.from() == 0) {
            DoubleStream.of(loss.prior(training)).forEach(score -> trees.add(Tree.leaf(score, 1)));
        }
        int turns = job.shards() == 1 ? 1 : Math.min(plan.rounds(), TURNS_OF_A_SHARD * job.shards());
        for (int turn = 0; turn < turns && !hasStopped(); turn++) {
            int first = Math.max(job.from(), plan.firstOf(turn, turns));
            int rounds = Math.min(job.to(), plan.firstOf(turn + 1, turns)) - first;
            if (rounds > 0) {
                grow(training.shard(turn % job.shards(), job.shards(), plan.seed()), first, rounds);
            }
        }
        return new BoostedRounds(trees, new LearningCurve(trainingLosses, validationLosses, bestRound));
    }

    private boolean hasStopped() {
        return plan.patience() > 0 && validationLosses.size() - bestRound >= plan.patience();
    }

    private void grow(RowSource rows, int first, int rounds) {
        RowSource sample = BinSample.of(rows, plan.footprint().sampleRows(), loss.classes(), plan.seed());
        WeightScale scale = WeightScale.of(rows, plan.growth().leafRows(), loss);
        String parameters = parameters(rows, first) + scale.parameters();
        try (BinnedRows binned = BinnedRows.ofSample(sample, rows.count(), parameters, () -> threads(rows));
                BinnedRows held = validation == null ? null : binned.withSameBins(validation.count())) {
            double unit = load(binned, rows, OptionalDouble.empty(), scale);
            try (Booster booster = new Booster(binned, threads(rows))) {
                if (held != null) {
                    load(held, Objects.requireNonNull(validation), OptionalDouble.of(unit), scale);
                    booster.validateOn(held);
                }
                boost(booster, rounds, unit);
            }
        }
    }

    private void boost(Booster booster, int rounds, double unit) {
        int grown = 0;
        for (int round = 0; round < rounds && !hasStopped(); round++) {
            if (booster.round()) {
                grown += loss.outputs();
                if (validation != null) {
                    record(loss.unscaled(booster.loss(false), unit), loss.unscaled(booster.loss(true), unit));
                }
            } else if (plan.growth().featureShare().orElseThrow() == 1) {
                // Only another choice of features could find a split in the next round.
                break;
            }
        }
        if (grown > 0) {
            // If its first round has no split, LightGBM keeps the empty trees of that round.
            List<Tree> all = booster.treesFrom(0);
            all.subList(all.size() - grown, all.size())
                    .forEach(tree -> trees.add(tree.times(unit).withMissingToLargerChild()));
        }
    }

    private void record(double ofTraining, double ofValidation) {
        trainingLosses.add(ofTraining);
        validationLosses.add(ofValidation);
        if (bestRound == 0 || ofValidation < validationLosses.get(bestRound - 1)) {
            bestRound = validationLosses.size();
        }
    }

    private static int threads(RowSource rows) {
        int useful = (int) Math.max(1, rows.count() * rows.storedPerRow() / VALUES_OF_A_THREAD);
        return Math.min(
                useful, rows.isSparse() ? SPARSE_THREADS : WorkerShare.current().threads());
    }

    private String parameters(RowSource rows, int firstRound) {
        int leafRows = plan.growth().leafRows();
        // LightGBM's defaults of 3 rows in a bin and 100 in a group of categories leave tiny data without any split.
        int binRows = rows.count() < TINY_ROWS ? 1 : Math.min(3, leafRows);
        int groupRows = Math.clamp(rows.count() / 5, 1, 100);
        return plan.growth().parameters(rows.count()) + loss.parameters()
                + " verbosity=-1 deterministic=true boost_from_average=false histogram_pool_size=256"
                + (rows.isSparse() ? " force_row_wise=true" : " force_col_wise=true is_enable_sparse=false")
                + (validation == null ? " metric=none" : "")
                + " min_data_in_bin=" + binRows + " min_data_per_group=" + groupRows
                + " learning_rate="
                + plan.rate()
                + " categorical_feature="
                + plan.categorical().stream().map(Object::toString).collect(Collectors.joining(","))
                + BinnedRows.seedParameter(StableHash.draw(plan.seed(), firstRound));
    }

    /** Pushes the rows with their labels, weights and present scores, and returns the unit of the labels. */
    private double load(BinnedRows binned, RowSource rows, OptionalDouble givenUnit, WeightScale scale) {
        int count = rows.count();
        int outputs = loss.outputs();
        double[] labels = new double[count];
        double[] weights = new double[count];
        double[] scores = new double[Math.multiplyExact(count, outputs)];
        rows.forEach(slice -> {
            int first = binned.push(slice.rows());
            double[] ofSlice = BoostedRounds.scores(trees, slice, outputs);
            for (int row = 0; row < slice.labels().length; row++) {
                loss.requireLabel(slice.labels()[row]);
                labels[first + row] = slice.labels()[row] - (loss.fitsResiduals() ? ofSlice[row] : 0);
                weights[first + row] = slice.weights()[row];
                for (int output = 0; output < outputs && !loss.fitsResiduals(); output++) {
                    scores[output * count + first + row] = ofSlice[row * outputs + output];
                }
            }
        });
        double unit = givenUnit.orElseGet(() -> loss.fitsResiduals() ? UnitScaling.unit(labels) : 1);
        binned.set("label", labels, unit);
        // The hessian of the Poisson loss is as small as the labels.
        double weightUnit = loss.kind() == BoostingLoss.Kind.POISSON
                ? Math.min(1, UnitScaling.unit(labels) / WeightScale.LEAST_HESSIAN)
                : 1;
        if (weightUnit < 1 || DoubleStream.of(weights).anyMatch(weight -> weight != weights[0])) {
            binned.set(
                    "weight",
                    weights,
                    weightUnit
                            * scale.unit()
                                    .orElse(DoubleStream.of(weights).average().orElseThrow()));
        }
        binned.startAt(scores);
        return unit;
    }
}
