package io.akkord.learn.linear.internal;

import java.util.List;
import java.util.stream.DoubleStream;

/** The coefficients of a linear model, score after score, and its intercepts. */
public record LinearFit(double[] coefficients, double[] intercepts) {

    public static LinearFit joined(List<LinearFit> fits) {
        return new LinearFit(
                fits.stream()
                        .flatMapToDouble(fit -> DoubleStream.of(fit.coefficients))
                        .toArray(),
                fits.stream()
                        .flatMapToDouble(fit -> DoubleStream.of(fit.intercepts))
                        .toArray());
    }
}
