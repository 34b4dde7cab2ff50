package io.akkord.samples.words;

import io.akkord.api.Partitioner;
import io.akkord.api.Parts;
import io.akkord.api.Task;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts words by an exchange: each text is split by the hashes of its words, and each counter reads its part of all. */
public final class WordExchange {

    private WordExchange() {}

    /** A task for each counter; no word is in two of their results. */
    public static List<Task<Map<String, Long>>> count(List<String> texts, int counters) {
        List<Task<Parts<List<String>>>> split = texts.stream()
                .map(text -> Task.call(WordExchange::split, text, counters))
                .toList();
        return Parts.exchange(split, counters).stream()
                .map(words -> words.map(WordExchange::tally))
                .toList();
    }

    public static Parts<List<String>> split(String text, int counters) {
        return Parts.split(List.of(text.split("\\s+")), word -> word, Partitioner.hash(counters));
    }

    public static Map<String, Long> tally(List<List<String>> words) {
        return words.stream().flatMap(List::stream).collect(Collectors.groupingBy(word -> word, Collectors.counting()));
    }
}
