package io.akkord.learn.prepare.internal.fitted;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.SparseRowsBuilder;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Takes some features out of rows, and makes room for new numbers behind those that stay. */
record Replacement(Layout input, List<Feature> replaced) {

    Layout layout(Stream<String> added) {
        return Layout.of(
                Stream.concat(kept(false, input.width()).mapToObj(input::name), added)
                        .toList(),
                kept(true, input.texts().size()).mapToObj(input.texts()::get).toList());
    }

    /** Adds the new numbers of one row. */
    interface Addition {
        /** @param first the column of the first new number */
        void add(int row, int first, SparseRowsBuilder out);
    }

    /** Returns sparse rows with the features that stay, followed by so many new numbers. */
    Rows widened(Rows rows, int added, Addition addition) {
        int[] kept = kept(false, input.width()).toArray();
        int[] places = new int[input.width()];
        Arrays.fill(places, -1);
        for (int place = 0; place < kept.length; place++) {
            places[kept[place]] = place;
        }
        SparseRowsBuilder out = new SparseRowsBuilder(
                rows.count(), kept.length + added, rows.values().length + (long) rows.count() * replaced.size());
        for (int row = 0; row < rows.count(); row++) {
            for (int at = rows.start(row), end = rows.start(row + 1); at < end; at++) {
                int place = places[rows.column(at)];
                if (place >= 0) {
                    out.add(place, rows.values()[at]);
                }
            }
            addition.add(row, kept.length, out);
            out.endRow();
        }
        return out.build(
                kept(true, input.texts().size()).mapToObj(rows.texts()::get).toList());
    }

    /** Returns a function that finds the index of a value, or a negative number. A hash table is built only for many lookups. */
    static ToIntFunction<String> indexIn(List<String> sorted, long lookups) {
        if (4 * lookups < sorted.size()) {
            return value -> Collections.binarySearch(sorted, value);
        }
        Map<String, Integer> indices = new HashMap<>(2 * sorted.size());
        sorted.forEach(value -> indices.put(value, indices.size()));
        return value -> indices.getOrDefault(value, -1);
    }

    private IntStream kept(boolean texts, int count) {
        BitSet gone = new BitSet();
        replaced.stream().filter(feature -> feature.isText() == texts).forEach(feature -> gone.set(feature.index()));
        return IntStream.range(0, count).filter(index -> !gone.get(index));
    }

    /** Values are looked up by bisection, which needs no table to be built for each call. */
    static List<String> requireSorted(List<String> values) {
        for (int i = 1; i < values.size(); i++) {
            if (values.get(i - 1).compareTo(values.get(i)) >= 0) {
                throw new LearnException(
                        "\"" + values.get(i) + "\" comes after \"" + values.get(i - 1) + "\"; give each once, sorted");
            }
        }
        return List.copyOf(values);
    }
}
