package io.akkord.learn.internal.fitting;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares what models predict with a truth, and hands rows to Python. */
public final class Trials {

    private Trials() {}

    public static double accuracy(Model model, Rows rows, Function<double[], String> truth) {
        Predictions said = model.predict(rows);
        return IntStream.range(0, rows.count())
                        .filter(row -> said.label(row).equals(truth.apply(rows.row(row))))
                        .count()
                / (double) rows.count();
    }

    /** The root of the mean squared error. */
    public static double error(Model model, Rows rows, ToDoubleFunction<double[]> truth) {
        double[] said = model.predict(rows).values();
        return Math.sqrt(IntStream.range(0, rows.count())
                .mapToDouble(row -> Math.pow(said[row] - truth.applyAsDouble(rows.row(row)), 2))
                .average()
                .orElseThrow());
    }

    public static String disc(double[] row) {
        return Math.hypot(row[0], row[1]) < 0.7 ? "in" : "out";
    }

    public static String thirds(double[] row) {
        double sum = row[0] + row[1];
        return sum < -0.4 ? "low" : sum < 0.4 ? "middle" : "top";
    }

    public static double wave(double[] row) {
        return Math.sin(3 * row[0]) + row[1];
    }

    /** Each row with its label and its weight at the end, if it has a label. */
    public static Path csv(Path file, Examples examples) throws IOException {
        return Files.write(
                file,
                IntStream.range(0, examples.count())
                        .mapToObj(row -> DoubleStream.concat(
                                        DoubleStream.of(examples.rows().row(row)),
                                        examples.labels().length == 0
                                                ? DoubleStream.empty()
                                                : DoubleStream.of(examples.labels()[row], examples.weight(row)))
                                .mapToObj(Double::toString)
                                .collect(Collectors.joining(",")))
                        .toList());
    }

    public static double[] numbers(String line) {
        return Stream.of(line.split(" ")).mapToDouble(Double::parseDouble).toArray();
    }
}
