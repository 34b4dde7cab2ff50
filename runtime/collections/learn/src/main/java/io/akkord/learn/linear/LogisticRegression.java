package io.akkord.learn.linear;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Target;
import io.akkord.learn.fitting.DatasetShards;
import io.akkord.learn.fitting.Require;
import io.akkord.learn.linear.internal.LinearFit;
import io.akkord.learn.linear.internal.LinearTraining;
import io.akkord.learn.linear.internal.LogisticLoss;
import io.akkord.learn.linear.solve.Descent;
import io.akkord.learn.linear.solve.LogLoss;
import io.akkord.learn.linear.solve.Passes;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.fitted.Moments;
import java.util.List;

/**
 * Logistic regression, multinomial for more than two classes. Rows may have weights. It minimises the log loss times the cost plus half
 * the sum of the squared coefficients, as scikit-learn does, by passes over all partitions; the optimum is that of the whole data. If it
 * is not reached, the training fails.
 */
public record LogisticRegression(double cost, double tolerance, int passes, long pileBytes) implements Learner {

    private static final double USUAL_TOLERANCE = 1e-7;
    private static final int USUAL_PASSES = 5000;

    /** This value stands for the default, which depends on the data. Only former trainings take it literally. */
    private static final long USUAL_PILE_BYTES = 4 << 20;

    public LogisticRegression {
        Require.positive("the cost", cost);
        Require.positive("the tolerance", tolerance);
        Require.atLeast("the number of passes", passes, 1);
        DatasetShards.check(pileBytes);
    }

    /** @param cost scikit-learn's {@code C}, commonly 1; a lower one gives smaller coefficients */
    public static LogisticRegression ofCost(double cost) {
        return new LogisticRegression(cost, USUAL_TOLERANCE, USUAL_PASSES, USUAL_PILE_BYTES);
    }

    /** The steepest slope of the mean loss, over standardised features, that counts as flat; 1e-7 unless given. */
    public LogisticRegression withTolerance(double value) {
        return new LogisticRegression(cost, value, passes, pileBytes);
    }

    /** The most passes over the data; 5,000 unless given. */
    public LogisticRegression withPasses(int most) {
        return new LogisticRegression(cost, tolerance, most, pileBytes);
    }

    /**
     * Sets up to how many {@linkplain Dataset#bytes() bytes} the data is one shard, on which a single task runs all passes. The
     * default is 32 MiB of dense rows or 128 MiB of sparse ones, and exactly 4 MiB stands for it. With larger data, each pass adds up
     * the gradients of all partitions.
     */
    public LogisticRegression withShardBytes(long bytes) {
        return new LogisticRegression(cost, tolerance, passes, bytes);
    }

    /** This is the earlier name of {@link #withShardBytes}. */
    public LogisticRegression withPileBytes(long bytes) {
        return withShardBytes(bytes);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.neededBy("logistic regression").numbers().everyValue().labels(Target.Kind.CLASSES);
        LinearTraining training = new LinearTraining(
                "logistic regression",
                "give more passes, a lower cost or a higher tolerance, or fit it after Prepare.scale()",
                1 / cost,
                tolerance,
                passes);
        Task<LinearFit> fit = training.fit(
                data,
                List.of(Task.literal(LogisticLoss.of(data.counts()))),
                pileBytes == USUAL_PILE_BYTES ? LinearTraining.usualShardBytes(data) : pileBytes);
        return Task.combine(LogisticRegression::modelOf, Task.literal(data), fit)
                .checkpointed()
                .superseding(() -> formerFit(data));
    }

    /** For workers. */
    public static Model modelOf(Dataset data, LinearFit fit) {
        return new LinearModel(data.layout(), data.target(), fit.coefficients(), fit.intercepts(), true);
    }

    private Task<Model> formerFit(Dataset data) {
        Task<Dataset> given = Task.literal(data);
        Task<LogLoss> loss =
                Task.combine(LogLoss::of, Task.literal(cost), Task.literal(data.counts()), Moments.ofAll(data));
        Task<Descent> start = Task.combine(Descent::start, loss, Task.literal(tolerance), Task.literal(passes));
        Task<Descent> end = DatasetShards.denseBytes(data) <= pileBytes
                ? Task.combine(Descent::finish, start, data.whole())
                : Task.flatMap(Passes::from, given, start);
        return Task.combine(LogisticRegression::model, given, end).checkpointed();
    }

    /** For workers. */
    public static Model model(Dataset data, Descent end) {
        return new LinearModel(data.layout(), data.target(), end.coefficients(), end.intercepts(), true);
    }
}
