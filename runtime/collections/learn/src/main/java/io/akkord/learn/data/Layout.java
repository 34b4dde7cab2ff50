package io.akkord.learn.data;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes the numeric features and the string features of a row. String features must be encoded as numbers before
 * most learners can use them.
 *
 * @param shape the shape of the numeric features: one axis, or the channels, height and width of an image
 * @param names the names of the numeric features, or an empty list for the positional names {@code x0}, {@code x1} and
 *     so on
 * @param texts the names of the string features
 * @param times the original type of each temporal feature by name: {@code DATE} or {@code TIMESTAMP} for seconds since
 *     1970, and {@code TIME} for seconds since midnight
 * @param imageBits 8 for a model whose images are decoded at full
 *     size, and with the upper 8 bits of each sample
 */
public record Layout(
        List<Integer> shape,
        List<String> names,
        List<String> texts,
        Optional<Map<String, String>> times,
        Optional<Integer> imageBits) {

    /** Creates a layout whose images, if it has any, keep all their bits. */
    public Layout(List<Integer> shape, List<String> names, List<String> texts, Optional<Map<String, String>> times) {
        this(shape, names, texts, times, Optional.empty());
    }

    /** Creates a layout without temporal features. */
    public Layout(List<Integer> shape, List<String> names, List<String> texts) {
        this(shape, names, texts, Optional.empty());
    }

    /**
     * Creates a layout, rejecting an invalid shape, duplicate names, and a name count that does not match the shape.
     */
    public Layout {
        shape = List.copyOf(shape);
        names = List.copyOf(names);
        texts = List.copyOf(texts);
        times = times.filter(types -> !types.isEmpty()).map(types -> Collections.unmodifiableMap(new TreeMap<>(types)));
        if (shape.isEmpty() || shape.stream().anyMatch(length -> length < 0)) {
            throw new LearnException("the shape of a row is " + shape + "; give one or more lengths of 0 or more");
        }
        if (!names.isEmpty() && names.size() != product(shape)) {
            throw new LearnException(
                    "there are " + names.size() + " names for " + product(shape) + " numbers; give one for each");
        }
        Set<String> seen = new HashSet<>();
        Stream.concat(names.stream(), texts.stream())
                .filter(name -> !seen.add(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new LearnException("two features are called \"" + name + "\"; rename one");
                });
    }

    /** Creates a layout of unnamed numeric features with the given shape. */
    public static Layout ofShape(int... shape) {
        return new Layout(IntStream.of(shape).boxed().toList(), List.of(), List.of());
    }

    /** Creates a one-dimensional layout from the names of the numeric features and the string features. */
    public static Layout of(List<String> numbers, List<String> texts) {
        return new Layout(List.of(numbers.size()), numbers, texts);
    }

    /** Returns the number of numeric features in a row. */
    public int width() {
        return product(shape);
    }

    private static int product(List<Integer> shape) {
        return shape.stream().reduce(1, Math::multiplyExact);
    }

    /** Returns the name of the numeric feature at a zero-based index. */
    public String name(int column) {
        return names.isEmpty() ? "x" + column : names.get(column);
    }

    /** Returns the names of all numeric features, using positional names if the features are unnamed. */
    public List<String> numbers() {
        return IntStream.range(0, width()).mapToObj(this::name).toList();
    }

    /** Returns the original type of a feature in {@link #times()}, or empty if the feature is not temporal. */
    public Optional<String> timeType(String name) {
        return times.flatMap(types -> Optional.ofNullable(types.get(name)));
    }

    /**
     * Checks that another layout has the same features in the same order. Unnamed numeric features match any names.
     *
     * @throws LearnException if the layouts differ; the message describes the first difference
     */
    public void requireSameAs(Layout given) {
        boolean bothNamed = !names.isEmpty() && !given.names.isEmpty();
        boolean bothShaped = shape.size() > 1 && given.shape.size() > 1;
        if (width() != given.width() || (bothShaped && !shape.equals(given.shape))) {
            throw misfit("numbers of shape " + given.shape, shape.toString());
        }
        for (int column = 0; bothNamed && column < names.size(); column++) {
            if (!names.get(column).equals(given.names.get(column))) {
                throw misfit("\"" + given.name(column) + "\" as number " + (column + 1), "\"" + name(column) + "\"");
            }
        }
        if (!texts.equals(given.texts)) {
            throw misfit("the string features " + given.texts, texts.toString());
        }
    }

    private static LearnException misfit(String given, String fitted) {
        return new LearnException("the rows have " + given + ", but the training rows had " + fitted
                + "; give the same features in the same order");
    }
}
