package io.akkord.learn.network;

import io.akkord.api.Session;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.Intake;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.bytedeco.javacpp.Loader;
import org.junit.jupiter.api.Assumptions;

/** Data with a truth that is known. */
final class Drawn {
    private Drawn() {}

    static void assumeLibraries() {
        boolean lacksOne = Set.of("linux-arm64", "macosx-x86_64").contains(Loader.getPlatform());
        Assumptions.assumeFalse(lacksOne, "there is no libtorch or no ONNX Runtime for this platform");
    }

    /** Numbers from 0 to 1. */
    static Rows rows(int count, int width) {
        return Rows.of(
                count,
                width,
                new SplittableRandom(count).doubles((long) count * width).toArray());
    }

    static Examples classes(Rows rows, Function<double[], Object> truth) {
        return Examples.ofClasses(
                rows,
                IntStream.range(0, rows.count())
                        .mapToObj(row -> truth.apply(rows.row(row)).toString())
                        .toList());
    }

    static Examples numbers(Rows rows, ToDoubleFunction<double[]> truth) {
        return Examples.ofNumbers(
                rows,
                IntStream.range(0, rows.count())
                        .mapToObj(rows::row)
                        .mapToDouble(truth)
                        .toArray());
    }

    static Dataset dataset(Session session, Examples all, int partitions, int... shape) {
        List<Examples> pieces = IntStream.range(0, partitions)
                .mapToObj(i -> IntStream.range(i * all.count() / partitions, (i + 1) * all.count() / partitions))
                .map(some -> all.pick(some.toArray()))
                .toList();
        Target target = all.classes().isEmpty() ? Target.number("amount") : Target.classes("kind");
        return new Intake(session, Layout.ofShape(shape), target).given(pieces);
    }
}
