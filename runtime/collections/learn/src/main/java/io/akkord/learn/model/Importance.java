package io.akkord.learn.model;

import io.akkord.learn.data.Layout;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Normalizes feature importance scores for implementations of {@link Model}. */
public final class Importance {

    private Importance() {}

    /**
     * Converts raw scores to the format of {@link Model#importance()}.
     *
     * @param scores one non-negative score per numeric feature of the layout
     */
    public static Map<String, Double> of(Layout layout, double[] scores) {
        double sum = DoubleStream.of(scores).sum();
        Map<String, Double> shares = new LinkedHashMap<>();
        IntStream.range(0, scores.length)
                .boxed()
                .sorted(Comparator.comparingDouble(column -> -scores[column]))
                .forEach(column -> shares.put(layout.name(column), sum == 0 ? 0 : scores[column] / sum));
        return Collections.unmodifiableMap(shares);
    }
}
