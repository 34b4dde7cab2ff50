package io.akkord.samples.bench.guard;

import java.util.List;

/**
 * What pairs of runs say about two builds: the geometric mean of their speed ratios, and its 95 % confidence interval by
 * Student's t on the logarithms. Noise widens the interval, so it leads to no verdict rather than to a wrong one.
 *
 * @param ratios at least two; above 1 where this build was faster
 */
record PairedVerdict(List<Double> ratios) {

    static final String SLOWER = "slower";

    /** The 97.5 % quantiles of t from one degree of freedom on. The last one serves for all higher degrees. */
    private static final double[] T = {
        12.71, 4.30, 3.18, 2.78, 2.57, 2.45, 2.36, 2.31, 2.26, 2.23, 2.20, 2.18, 2.16, 2.14
    };

    double ratio() {
        return Math.exp(ratios.stream().mapToDouble(Math::log).average().orElseThrow());
    }

    double low() {
        return ratio() / margin();
    }

    double high() {
        return ratio() * margin();
    }

    private double margin() {
        int degrees = ratios.size() - 1;
        double mean = ratio();
        double squares = ratios.stream()
                .mapToDouble(each -> Math.pow(Math.log(each / mean), 2))
                .sum();
        return Math.exp(T[Math.min(degrees, T.length) - 1] * Math.sqrt(squares / degrees / ratios.size()));
    }

    /** @param allowed the least ratio that does not count as slower */
    String word(double allowed) {
        if (high() < allowed) {
            return SLOWER;
        }
        if (low() < allowed) {
            return "undecided";
        }
        return low() > 1 ? "faster" : "no slower";
    }
}
