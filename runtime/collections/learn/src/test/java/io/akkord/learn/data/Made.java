package io.akkord.learn.data;

import io.akkord.api.Session;
import io.akkord.learn.data.internal.Intake;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Examples that are made by a seed, with a truth that is known. */
public final class Made {

    private Made() {}

    /** Numbers between -1 and 1. */
    public static Rows rows(int count, int width, long seed) {
        return Rows.of(
                count,
                width,
                new SplittableRandom(seed).doubles((long) count * width, -1, 1).toArray());
    }

    /** In so many partitions, with the class that a function gives each row. */
    public static Dataset classes(Session session, Rows rows, int partitions, Function<double[], String> truth) {
        List<String> names = IntStream.range(0, rows.count())
                .mapToObj(row -> truth.apply(rows.row(row)))
                .toList();
        return of(session, Target.classes("kind"), Examples.ofClasses(rows, names), partitions);
    }

    /** In so many partitions, with the number that a function gives each row. */
    public static Dataset numbers(Session session, Rows rows, int partitions, ToDoubleFunction<double[]> truth) {
        double[] labels = IntStream.range(0, rows.count())
                .mapToDouble(row -> truth.applyAsDouble(rows.row(row)))
                .toArray();
        return of(session, Target.number("amount"), Examples.ofNumbers(rows, labels), partitions);
    }

    public static Dataset of(Session session, Target target, Examples all, int partitions) {
        int count = all.count();
        List<Examples> pieces = IntStream.range(0, partitions)
                .mapToObj(i -> all.pick(IntStream.range(i * count / partitions, (i + 1) * count / partitions)
                        .toArray()))
                .toList();
        return new Intake(session, Layout.ofShape(all.rows().width()), target).given(pieces);
    }
}
