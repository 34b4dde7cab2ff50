package io.akkord.learn.internal.matrix;

import io.akkord.array.internal.dense.Dense;
import io.akkord.learn.data.LearnException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the largest eigenvalues of a positive semidefinite matrix by Lanczos' iteration with full reorthogonalisation. One run finds
 * a repeated eigenvalue only once, and cannot resolve those far below its largest. So runs are repeated, orthogonal to all that has
 * been found, until one finds nothing that belongs among the largest. It is used once, by one thread.
 */
public final class Lanczos {

    /** A pair has converged when its residual is this share of its value. */
    private static final double TOLERANCE = 1e-9;

    /** Values below this share of a run's largest are left to the next run. */
    private static final double RANGE = 1e-4;

    /** A remainder below this share of the products is rounding, and ends the run. */
    private static final double BREAKDOWN = 1e-14;

    private static final int SPARE_VECTORS = 200;
    private static final int FEWEST_STEPS_PER_CHECK = 8;
    private static final int MOST_RESTARTS = 100;

    /** An eigenvalue with its unit vector. */
    public record Eigenpair(double value, double[] vector) {}

    private final UnaryOperator<double[]> matrix;
    private final int width;
    private final int count;
    private final List<Eigenpair> found = new ArrayList<>();

    public Lanczos(UnaryOperator<double[]> matrix, int width, int count) {
        this.matrix = matrix;
        this.width = width;
        this.count = count;
    }

    /** Returns how many vectors a run holds at most. */
    public static int mostVectors(int width, int count) {
        return (int) Math.min(width, 3L * count + SPARE_VECTORS);
    }

    /** Returns the pairs in descending order. */
    public List<Eigenpair> largest() {
        Random random = new Random(0);
        while (found.size() < width) {
            double[] start = new double[width];
            Arrays.setAll(start, column -> random.nextDouble() - 0.5);
            List<Eigenpair> next = converged(start);
            if (rank(next.getFirst().value) >= count) {
                break;
            }
            found.addAll(next);
        }
        return found.stream()
                .sorted(Comparator.comparingDouble(Eigenpair::value).reversed())
                .limit(count)
                .toList();
    }

    private long rank(double value) {
        return found.stream()
                .filter(pair -> pair.value * (1 + TOLERANCE) >= value)
                .count();
    }

    private List<Eigenpair> converged(double[] first) {
        double[] start = first;
        for (int restart = 0; restart < MOST_RESTARTS; restart++) {
            Estimates estimates = run(start);
            int converged = Math.min(estimates.converged(), wanted(estimates.values));
            if (converged > 0) {
                return IntStream.range(0, converged).mapToObj(estimates::pair).toList();
            }
            start = estimates.pair(0).vector;
        }
        throw new LearnException(
                "the principal components have not converged, as too many have nearly the same variance;"
                        + " ask for fewer, or leave out Prepare.scale()");
    }

    private int wanted(double[] values) {
        int wanted = 1;
        while (wanted < values.length && values[wanted] > RANGE * values[0] && wanted + rank(values[wanted]) < count) {
            wanted++;
        }
        return wanted;
    }

    private Estimates run(double[] start) {
        int room = width - found.size();
        int most = Math.min(room, mostVectors(width, count));
        List<double[]> basis = new ArrayList<>();
        double[] diagonal = new double[most];
        double[] beside = new double[most];
        double[] next = start;
        double length = orthogonalise(next, basis);
        double largest = 0;
        int check = FEWEST_STEPS_PER_CHECK;
        while (true) {
            int step = basis.size();
            double[] vector = VectorMath.times(1 / length, next);
            basis.add(vector);
            next = matrix.apply(vector);
            diagonal[step] = VectorMath.dot(vector, next);
            largest = Math.max(largest, Math.sqrt(VectorMath.dot(next, next)));
            length = orthogonalise(next, basis);
            boolean isExhausted = length <= BREAKDOWN * largest || basis.size() == room;
            beside[step] = isExhausted ? 0 : length;
            if (isExhausted || basis.size() == most || step == check) {
                Estimates estimates = Estimates.of(basis, diagonal, beside);
                if (basis.size() == most || estimates.converged() >= wanted(estimates.values)) {
                    return estimates;
                }
                check += Math.max(FEWEST_STEPS_PER_CHECK, step / 4);
            }
        }
    }

    /** Returns the length that remains. The second round removes the rounding errors of the first. */
    private double orthogonalise(double[] vector, List<double[]> basis) {
        for (int round = 0; round < 2; round++) {
            Stream.concat(found.stream().map(Eigenpair::vector), basis.stream())
                    .forEachOrdered(other -> VectorMath.addTo(vector, -VectorMath.dot(other, vector), other));
        }
        return Math.sqrt(VectorMath.dot(vector, vector));
    }

    /** The Ritz pairs of a basis, each with its coordinates in that basis as a row. */
    private record Estimates(List<double[]> basis, double[] values, double[] coordinates, double remainder) {

        static Estimates of(List<double[]> basis, double[] diagonal, double[] beside) {
            int size = basis.size();
            double[] tridiagonal = new double[size * size];
            for (int i = 0; i < size; i++) {
                tridiagonal[i * size + i] = diagonal[i];
                if (i + 1 < size) {
                    tridiagonal[i * size + i + 1] = beside[i];
                    tridiagonal[(i + 1) * size + i] = beside[i];
                }
            }
            double[] values = new double[size];
            double[] coordinates = new double[size * size];
            Dense.load().svd(tridiagonal, size, size, new double[size * size], values, coordinates);
            return new Estimates(basis, values, coordinates, beside[size - 1]);
        }

        /** Counts the pairs before the first that has not converged. */
        int converged() {
            return (int) IntStream.range(0, values.length)
                    .takeWhile(i ->
                            remainder * Math.abs(coordinates[(i + 1) * values.length - 1]) <= TOLERANCE * values[i])
                    .count();
        }

        Eigenpair pair(int index) {
            double[] vector = new double[basis.getFirst().length];
            for (int i = 0; i < values.length; i++) {
                VectorMath.addTo(vector, coordinates[index * values.length + i], basis.get(i));
            }
            return new Eigenpair(values[index], vector);
        }
    }
}
