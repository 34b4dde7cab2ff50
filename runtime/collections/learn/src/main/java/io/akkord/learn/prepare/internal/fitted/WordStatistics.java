package io.akkord.learn.prepare.internal.fitted;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Says for each word how often it occurs, and in how many texts. */
public record WordStatistics(List<String> words, long[] occurrences, long[] texts) {

    private static final class Count {
        private long occurrences;
        private long texts;
        private int lastRow = -1;
    }

    public static Task<WordStatistics> ofAll(Dataset data, Task<Feature> text) {
        return Task.reduce(
                data.sparseTasks().stream()
                        .map(examples -> Task.combine(WordStatistics::count, text, examples))
                        .toList(),
                8,
                WordStatistics::plus);
    }

    public static WordStatistics count(Feature text, Examples examples) {
        Map<String, Count> counts = new LinkedHashMap<>();
        for (int row = 0; row < examples.count(); row++) {
            for (String word : Tokenizer.wordsOf(text.in(examples.rows(), row))) {
                Count count = counts.computeIfAbsent(word, first -> new Count());
                count.occurrences++;
                count.texts += count.lastRow == row ? 0 : 1;
                count.lastRow = row;
            }
        }
        return of(counts);
    }

    public WordStatistics plus(WordStatistics other) {
        Map<String, Count> counts = new LinkedHashMap<>(2 * words.size());
        for (WordStatistics part : List.of(this, other)) {
            for (int i = 0; i < part.words.size(); i++) {
                Count count = counts.computeIfAbsent(part.words.get(i), first -> new Count());
                count.occurrences += part.occurrences[i];
                count.texts += part.texts[i];
            }
        }
        return of(counts);
    }

    private static WordStatistics of(Map<String, Count> counts) {
        return new WordStatistics(
                List.copyOf(counts.keySet()),
                counts.values().stream().mapToLong(count -> count.occurrences).toArray(),
                counts.values().stream().mapToLong(count -> count.texts).toArray());
    }

    /** Keeps the most frequent words, in alphabetical order. Of equally frequent ones, the first in that order are kept. */
    WordStatistics mostFrequent(int vocabulary) {
        long least = words.size() <= vocabulary
                ? 0
                : LongStream.of(occurrences).sorted().toArray()[words.size() - vocabulary];
        long ties = vocabulary
                - LongStream.of(occurrences).filter(count -> count > least).count();
        List<Integer> kept = new ArrayList<>();
        for (int word : IntStream.range(0, words.size())
                .filter(i -> occurrences[i] >= least)
                .boxed()
                .sorted(Comparator.comparing(words::get))
                .toList()) {
            if (occurrences[word] > least || ties-- > 0) {
                kept.add(word);
            }
        }
        return new WordStatistics(
                kept.stream().map(words::get).toList(),
                kept.stream().mapToLong(i -> occurrences[i]).toArray(),
                kept.stream().mapToLong(i -> texts[i]).toArray());
    }
}
