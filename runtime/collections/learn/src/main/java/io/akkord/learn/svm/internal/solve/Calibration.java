package io.akkord.learn.svm.internal.solve;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.internal.matrix.VectorMath;
import io.akkord.learn.linear.internal.solve.Descent;
import io.akkord.learn.linear.internal.solve.LogLoss;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import libsvm.svm_model;

/**
 * Probabilities as libsvm has them: for each pair of classes a sigmoid of the margin, fitted to rows that the machine has not seen
 * (Platt, 1999). libsvm's own would shuffle by a generator that all threads share, and in a cascade see only support vectors.
 */
public final class Calibration {

    /** Next to no penalty: the labels are softened instead. */
    private static final double COST = 1e6;

    private static final double TOLERANCE = 1e-7;
    private static final int PASSES = 1000;

    private Calibration() {}

    /** For workers: of each row the margins between its own class and each other one. */
    public static Examples margins(String text, Examples unseen) {
        return unseen.with(new LibsvmModel(text, unseen.rows().width()).margins(unseen));
    }

    /** For workers: the text with the sigmoids. */
    public static String apply(String text, List<Examples> margins) {
        svm_model model = MachineText.read(text);
        Examples all = Examples.joined(margins);
        List<Descent> sigmoids = LibsvmModel.pairs(model.label).stream()
                .map(pair -> sigmoid(between(all, pair[0], pair[1]), between(all, pair[1], pair[0])))
                .toList();
        model.probA =
                sigmoids.stream().mapToDouble(each -> each.coefficients()[0]).toArray();
        model.probB =
                sigmoids.stream().mapToDouble(each -> each.intercepts()[0]).toArray();
        return MachineText.write(model);
    }

    private static Examples between(Examples margins, int own, int other) {
        int[] rows = IntStream.range(0, margins.count())
                .filter(row -> DataAccess.INSTANCE.stratum(margins, row) == own)
                .toArray();
        double[] values = IntStream.of(rows)
                .mapToDouble(row -> margins.rows().at(row, other))
                .toArray();
        return Examples.unlabelled(Rows.of(rows.length, 1, values))
                .weighted(IntStream.of(rows).mapToDouble(margins::weight).toArray());
    }

    /** Of the second class. Each row also counts a little for the other class, so that margins without an error give no certainty. */
    private static Descent sigmoid(Examples first, Examples second) {
        double meanWeight = DoubleStream.concat(DoubleStream.of(first.weights()), DoubleStream.of(second.weights()))
                .average()
                .orElse(1);
        Examples soft = Examples.joined(List.of(
                counted(first, 0, (first.count() + 1) / meanWeight),
                counted(first, 1, 1 / meanWeight),
                counted(second, 1, (second.count() + 1) / meanWeight),
                counted(second, 0, 1 / meanWeight)));
        LogLoss loss = LogLoss.of(COST, List.of((long) first.count(), (long) second.count()), Moments.of(soft));
        return Descent.start(loss, TOLERANCE, PASSES).finish(soft);
    }

    private static Examples counted(Examples margins, int label, double votes) {
        double[] labels = new double[margins.count()];
        Arrays.fill(labels, label);
        double[] weights = VectorMath.times(votes / (margins.count() + 2.0), margins.weights());
        return new Examples(margins.rows(), List.of("first", "second"), labels, weights);
    }
}
