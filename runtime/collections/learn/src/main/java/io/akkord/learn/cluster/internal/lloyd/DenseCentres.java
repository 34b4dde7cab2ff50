package io.akkord.learn.cluster.internal.lloyd;

import io.akkord.learn.data.Rows;

/**
 * Measures the distances of sparse rows from dense centres by reading only the columns that a row stores. The other columns add the
 * squared length of the centre less its squares in the stored ones. That difference carries its rounding errors along, so a feature
 * with a large offset does not drown the others.
 */
final class DenseCentres {

    /** A squared distance below this share of the centre's squared length is computed from all columns. */
    private static final double CANCELLATION = 1e-20;

    private final Rows centres;
    private final double[] lengths;
    private final double[] errors;

    DenseCentres(Rows centres) {
        this.centres = centres;
        lengths = new double[centres.count()];
        errors = new double[centres.count()];
        for (int centre = 0; centre < lengths.length; centre++) {
            for (double value : centres.row(centre)) {
                double larger = Math.max(lengths[centre], value * value);
                double smaller = Math.min(lengths[centre], value * value);
                lengths[centre] = larger + smaller;
                errors[centre] += smaller - (lengths[centre] - larger);
            }
        }
    }

    void squaredDistances(Rows rows, int row, double[] out) {
        int start = rows.start(row);
        int end = rows.start(row + 1);
        for (int centre = 0; centre < out.length; centre++) {
            int first = centre * centres.width();
            double stored = 0;
            double rest = lengths[centre];
            double error = errors[centre];
            for (int at = start; at < end; at++) {
                double value = centres.values()[first + rows.column(at)];
                double difference = rows.values()[at] - value;
                stored += difference * difference;
                double less = rest - value * value;
                error += rest - less - value * value;
                rest = less;
            }
            double square = stored + (rest + error);
            out[centre] = Double.isFinite(square) && square >= CANCELLATION * lengths[centre]
                    ? square
                    : rows.squaredDistance(row, centres, centre);
        }
    }
}
