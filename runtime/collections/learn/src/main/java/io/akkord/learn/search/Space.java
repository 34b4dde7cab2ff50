package io.akkord.learn.search;

import io.akkord.api.StableHash;
import io.akkord.learn.data.LearnException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Defines the hyperparameter values that a search may try. A space is immutable and is never sent to workers, so its
 * functions can be arbitrary lambdas.
 *
 * <pre>{@code
 * Space<Learner> space = Space.of(Svm.rbf())
 *         .vary("cost", Svm::withCost, Values.logarithmic(0.1, 100))
 *         .map(Prepare.steps(Prepare.scale())::then);
 * }</pre>
 */
public final class Space<T> {
    /** Draws for each candidate that is wanted, before a space counts as exhausted. */
    private static final int TRIES = 100;

    private record Parameter(String name, Values<?> values) {}

    private final List<Parameter> parameters;
    private final Function<List<Object>, T> maker;

    private Space(List<Parameter> parameters, Function<List<Object>, T> maker) {
        this.parameters = parameters;
        this.maker = maker;
    }

    /** Creates a space that contains only the given base configuration. */
    public static <T> Space<T> of(T start) {
        return new Space<>(List.of(), values -> start);
    }

    /**
     * Returns a space with one more hyperparameter, which is applied after the existing hyperparameters.
     *
     * @param name a unique name for use in candidate titles
     * @param setter a function that returns a configuration with the value applied, such as {@code Svm::withCost}
     * @param values the values to try
     */
    @SuppressWarnings("unchecked") // the value at its place comes from these values
    public <V> Space<T> vary(String name, BiFunction<T, V, T> setter, Values<V> values) {
        if (parameters.stream().anyMatch(earlier -> earlier.name.equals(name))) {
            throw new LearnException("two parameters are called \"" + name + "\"; rename one");
        }
        int place = parameters.size();
        return new Space<>(
                Stream.concat(parameters.stream(), Stream.of(new Parameter(name, values)))
                        .toList(),
                chosen -> setter.apply(maker.apply(chosen), (V) chosen.get(place)));
    }

    /** Returns a space that applies a function to every configuration, for example to add preprocessing steps. */
    public <R> Space<R> map(Function<T, R> next) {
        return new Space<>(parameters, maker.andThen(next));
    }

    /** Each combination; the last parameter changes fastest. */
    List<List<Object>> grid() {
        List<List<Object>> points = List.of(List.of());
        for (Parameter parameter : parameters) {
            List<?> values = parameter.values.listed(parameter.name);
            Search.requireRoom((long) points.size() * values.size());
            points = points.stream()
                    .flatMap(point -> values.stream()
                            .map(value -> Stream.<Object>concat(point.stream(), Stream.of(value))
                                    .toList()))
                    .toList();
        }
        return points;
    }

    /** All different, and so fewer if the space has no more. */
    List<List<Object>> random(int count, long seed) {
        Search.requireRoom(count);
        return LongStream.range(0, (long) count * TRIES)
                .mapToObj(draw -> IntStream.range(0, parameters.size())
                        .<Object>mapToObj(
                                i -> parameters.get(i).values.draw(StableHash.draw(StableHash.draw(seed, i), draw)))
                        .toList())
                .distinct()
                .limit(count)
                .toList();
    }

    T at(List<Object> point) {
        return maker.apply(point);
    }

    String title(List<Object> point) {
        return IntStream.range(0, point.size())
                .mapToObj(i -> parameters.get(i).name + "=" + point.get(i))
                .collect(Collectors.joining(" "));
    }
}
