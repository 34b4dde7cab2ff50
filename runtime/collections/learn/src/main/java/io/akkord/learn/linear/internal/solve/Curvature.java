package io.akkord.learn.linear.internal.solve;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the last moves have shown of how a loss bends, the oldest first: the memory of L-BFGS (Nocedal, 1980).
 *
 * @param changes of the gradient, by each move
 */
public record Curvature(List<double[]> moves, List<double[]> changes) {

    static final Curvature UNKNOWN = new Curvature(List.of(), List.of());

    private static final int MOST_MOVES = 30;

    /** Wide models remember fewer moves, so that the memory stays near 32 MiB. */
    private static final int MOST_NUMBERS = 2 << 20;

    private static final int FEWEST_MOVES = 3;

    Curvature after(double[] move, double[] change) {
        // The loss is convex, so anything else is rounding.
        return Vectors.dot(move, change) > 0 ? new Curvature(latest(moves, move), latest(changes, change)) : this;
    }

    private static List<double[]> latest(List<double[]> earlier, double[] last) {
        int kept = Math.clamp(MOST_NUMBERS / last.length, FEWEST_MOVES, MOST_MOVES);
        return Stream.concat(earlier.stream(), Stream.of(last))
                .skip(Math.max(0, earlier.size() + 1 - kept))
                .toList();
    }

    /** The step to where the minimum seems to be. */
    double[] direction(double[] gradient) {
        int count = moves.size();
        double[] direction = Vectors.times(-1, gradient);
        double[] along = new double[count];
        for (int i = count - 1; i >= 0; i--) {
            along[i] = Vectors.dot(moves.get(i), direction) / bend(i);
            direction = Vectors.plus(direction, -along[i], changes.get(i));
        }
        double flatness = count == 0
                ? LogLoss.FLATNESS
                : bend(count - 1) / Vectors.dot(changes.get(count - 1), changes.get(count - 1));
        direction = Vectors.times(flatness, direction);
        for (int i = 0; i < count; i++) {
            direction =
                    Vectors.plus(direction, along[i] - Vectors.dot(changes.get(i), direction) / bend(i), moves.get(i));
        }
        return direction;
    }

    private double bend(int i) {
        return Vectors.dot(moves.get(i), changes.get(i));
    }
}
