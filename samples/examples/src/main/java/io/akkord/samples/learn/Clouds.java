package io.akkord.samples.learn;

import io.akkord.api.StableHash;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Made-up rows of two classes, each of two skewed normal clouds around corners of a cube: the recipe of Guyon's Madelon. Ten features
 * tell the class, four are mixtures of these, the rest is noise; and one label in twenty is drawn at random.
 */
public record Clouds(int width) {

    public static final Target TARGET = Target.classes("label");

    private static final int TELLING = 10;
    private static final int MIXED = 4;
    private static final int CLOUDS = 4;
    private static final double RANDOM_LABELS = 0.05;
    private static final double DECIMALS = 1e5;

    /** So many rows, which follow from the seed. */
    public Examples rows(int count, long seed) {
        Random shapes = new Random(0);
        double[][] corners = matrix(CLOUDS, () -> shapes.nextBoolean() ? 1 : -1);
        double[][] skews = matrix(CLOUDS * TELLING, () -> shapes.nextDouble(-1, 1));
        double[][] mixtures = matrix(MIXED, () -> shapes.nextDouble(-1, 1));
        Random random = new Random(StableHash.mix(seed));
        double[] numbers = Rows.allocate(count, width);
        double[] labels = new double[count];
        double[] telling = new double[TELLING];
        double[] normal = new double[TELLING];
        for (int row = 0; row < count; row++) {
            int cloud = random.nextInt(CLOUDS);
            Arrays.setAll(normal, i -> random.nextGaussian());
            Arrays.setAll(telling, i -> corners[cloud][i] + dot(skews[cloud * TELLING + i], normal));
            for (int column = 0; column < width; column++) {
                double value = column < TELLING
                        ? telling[column]
                        : column < TELLING + MIXED ? dot(mixtures[column - TELLING], telling) : random.nextGaussian();
                numbers[row * width + column] = Math.rint(value * DECIMALS) / DECIMALS;
            }
            labels[row] = random.nextDouble() < RANDOM_LABELS ? random.nextInt(2) : cloud % 2;
        }
        return new Examples(Rows.of(count, width, numbers), List.of("0", "1"), labels, new double[0]);
    }

    private static double[][] matrix(int rows, DoubleSupplier each) {
        return Stream.generate(() -> DoubleStream.generate(each).limit(TELLING).toArray())
                .limit(rows)
                .toArray(double[][]::new);
    }

    private static double dot(double[] a, double[] b) {
        double sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += a[i] * b[i];
        }
        return sum;
    }
}
