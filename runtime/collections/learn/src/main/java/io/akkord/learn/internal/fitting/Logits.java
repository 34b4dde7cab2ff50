package io.akkord.learn.internal.fitting;

import io.akkord.learn.data.Rows;
import java.util.Arrays;
import java.util.stream.DoubleStream;

/** Scores that are log-odds: for two classes one, that of the second; for more classes one each. */
public final class Logits {

    /** Of a class without rows. */
    private static final double LEAST_SHARE = 1e-15;

    private Logits() {}

    /** How many scores a row has; one for a number too, which has no classes. */
    public static int outputs(int classes) {
        return classes > 2 ? classes : 1;
    }

    /** The scores that give each class its share of the weight. */
    public static double[] prior(double[] weights) {
        double all = DoubleStream.of(weights).sum();
        double[] logs = DoubleStream.of(weights)
                .map(weight -> StrictMath.log(Math.max(LEAST_SHARE, weight / all)))
                .toArray();
        return logs.length == 2 ? new double[] {logs[1] - logs[0]} : logs;
    }

    /** Row after row, of scores row after row. */
    public static double[] probabilities(double[] scores, int classes) {
        int outputs = outputs(classes);
        double[] all = Rows.allocate(scores.length / outputs, classes);
        double[] one = new double[classes];
        for (int row = 0; row < scores.length / outputs; row++) {
            Arrays.fill(one, 0);
            System.arraycopy(scores, row * outputs, one, classes - outputs, outputs);
            softmax(one);
            System.arraycopy(one, 0, all, row * classes, classes);
        }
        return all;
    }

    /**
     * Turns a score for each class into probabilities, in place, with the same bits on every processor.
     *
     * @return the logarithm of the sum of the exponentials
     */
    public static double softmax(double[] scores) {
        double most = scores[0];
        for (double score : scores) {
            most = Math.max(most, score);
        }
        double sum = 0;
        for (int i = 0; i < scores.length; i++) {
            scores[i] = StrictMath.exp(scores[i] - most);
            sum += scores[i];
        }
        for (int i = 0; i < scores.length; i++) {
            scores[i] /= sum;
        }
        return most + StrictMath.log(sum);
    }
}
