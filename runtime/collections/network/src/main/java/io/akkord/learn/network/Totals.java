package io.akkord.learn.network;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * What a training needs to know of all rows before its first step. For workers.
 *
 * @param weight of all rows together
 * @param mean of the labels, if they are numbers
 * @param squares the sum of their squared distances from it
 */
@WorkerCallable
record Totals(long rows, double weight, double mean, double squares) {
    private static final int FAN_IN = 16;

    static Task<Totals> task(Dataset data) {
        if (data.target().hasClasses() && !data.isWeighted()) {
            return Task.literal(new Totals(data.count(), (double) data.count(), 0, 0));
        }
        return Task.reduce(
                data.tasks().stream().map(each -> each.map(Totals::of)).toList(), FAN_IN, Totals::plus);
    }

    public static Totals of(Examples examples) {
        double mean = DoubleStream.of(examples.labels()).average().orElse(0);
        return new Totals(
                examples.count(),
                IntStream.range(0, examples.count())
                        .mapToDouble(examples::weight)
                        .sum(),
                mean,
                DoubleStream.of(examples.labels())
                        .map(label -> (label - mean) * (label - mean))
                        .sum());
    }

    public Totals plus(Totals other) {
        long both = rows + other.rows;
        double apart = other.mean - mean;
        double share = (double) other.rows / both;
        return new Totals(
                both,
                weight + other.weight,
                mean + apart * share,
                squares + other.squares + apart * apart * rows * share);
    }

    /** Of the labels; 1 if all are equal, as they may be in a sample. */
    double deviation() {
        return squares > 0 ? Math.sqrt(squares / rows) : 1;
    }
}
