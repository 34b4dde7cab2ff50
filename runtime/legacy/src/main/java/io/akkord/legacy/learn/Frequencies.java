package io.akkord.legacy.learn;

import io.akkord.learn.data.Examples;
import io.akkord.learn.prepare.internal.fitted.Feature;
import io.akkord.learn.prepare.internal.fitted.Tokenizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** How often each word occurs. */
public record Frequencies(Map<String, Long> counts) {

    /** For workers. */
    public static Frequencies of(Feature text, Examples examples) {
        return new Frequencies(IntStream.range(0, examples.count())
                .mapToObj(row -> text.in(examples.rows(), row))
                .flatMap(each -> Tokenizer.wordsOf(each).stream())
                .collect(Collectors.groupingBy(word -> word, Collectors.counting())));
    }

    /** For workers. */
    public Frequencies plus(Frequencies other) {
        Map<String, Long> sum = new HashMap<>(counts);
        other.counts.forEach((word, count) -> sum.merge(word, count, Long::sum));
        return new Frequencies(sum);
    }

    /** In the order of the alphabet. */
    List<String> mostFrequent(int words) {
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .limit(words)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
