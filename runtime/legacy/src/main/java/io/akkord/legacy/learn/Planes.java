package io.akkord.legacy.learn;

import de.bwaldvogel.liblinear.Feature;
import de.bwaldvogel.liblinear.FeatureNode;
import de.bwaldvogel.liblinear.Linear;
import de.bwaldvogel.liblinear.Parameter;
import de.bwaldvogel.liblinear.Problem;
import de.bwaldvogel.liblinear.SolverType;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.fitting.Interrupts;
import io.akkord.learn.internal.fitting.Logits;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** liblinear on one pile, by its primal solvers, which draw no random numbers. The intercept has no penalty. */
public record Planes(double cost, double epsilon) {

    private static final double TOLERANCE = 1e-6;

    /** liblinear can be stopped, and tells of a failure, only where it prints. */
    private static final PrintStream WATCH =
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8) {
                @Override
                public PrintStream printf(String format, Object... arguments) {
                    Interrupts.check();
                    if (format.contains("max number of Newton iterations")) {
                        throw new LearnException(
                                "the linear SVM has not converged; give a lower cost, or fit it after Prepare.scale()");
                    }
                    return this;
                }
            };

    /** For workers: the coefficients score after score, and then the intercepts. */
    public double[] fit(Examples pile) {
        Linear.setDebugOutput(WATCH);
        int width = pile.rows().width();
        int classes = pile.classes().size();
        int outputs = Logits.outputs(classes);
        Problem problem = problem(pile.rows());
        double[] planes = new double[outputs * (width + 1)];
        for (int output = 0; output < outputs; output++) {
            double[] plane = classes == 0
                    ? along(problem, pile.labels())
                    : between(problem, pile.labels(), classes - outputs + output);
            System.arraycopy(plane, 0, planes, output * width, width);
            planes[outputs * width + output] = plane[width];
        }
        return planes;
    }

    private double[] along(Problem problem, double[] labels) {
        // The solver ends at a share of its first slope, of which a large mean would be nearly all.
        double mean = DoubleStream.of(labels).average().orElseThrow();
        problem.y = DoubleStream.of(labels).map(label -> label - mean).toArray();
        double[] plane =
                Linear.train(problem, parameter(SolverType.L2R_L2LOSS_SVR)).getFeatureWeights();
        plane[problem.n - 1] += mean;
        return plane;
    }

    private double[] between(Problem problem, double[] labels, int chosen) {
        problem.y =
                DoubleStream.of(labels).map(label -> label == chosen ? 1 : -1).toArray();
        de.bwaldvogel.liblinear.Model model = Linear.train(problem, parameter(SolverType.L2R_L2LOSS_SVC));
        int first = model.getLabels()[0];
        return DoubleStream.of(model.getFeatureWeights())
                .map(weight -> first * weight)
                .toArray();
    }

    private Parameter parameter(SolverType solver) {
        Parameter parameter = new Parameter(solver, cost, TOLERANCE, epsilon);
        parameter.setRegularizeBias(false);
        return parameter;
    }

    private static Problem problem(Rows rows) {
        Feature bias = new FeatureNode(rows.width() + 1, 1);
        Problem problem = new Problem();
        problem.l = rows.count();
        problem.n = rows.width() + 1;
        problem.bias = 1;
        problem.x = IntStream.range(0, rows.count())
                .mapToObj(row -> IntStream.rangeClosed(0, rows.width())
                        .filter(column -> column == rows.width() || rows.at(row, column) != 0)
                        .mapToObj(column ->
                                column == rows.width() ? bias : new FeatureNode(column + 1, rows.at(row, column)))
                        .toArray(Feature[]::new))
                .toArray(Feature[][]::new);
        return problem;
    }
}
