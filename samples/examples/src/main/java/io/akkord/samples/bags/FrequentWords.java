package io.akkord.samples.bags;

import io.akkord.api.Session;
import io.akkord.bag.Bags;
import io.akkord.bag.value.Pair;
import java.util.Arrays;
import java.util.List;

/** Finds the most frequent words of text files, in which single blanks stand between words. */
public final class FrequentWords {

    private FrequentWords() {}

    public static List<Pair<String, Long>> top(Session akkord, String files, int count) {
        return Bags.in(akkord)
                .lines(files)
                .flatMap(line -> Arrays.asList(line.split(" ")))
                .frequencies()
                .topK(count, Pair::second);
    }

    /** The same, as any other sum is written. */
    public static List<Pair<String, Long>> topByReducing(Session akkord, String files, int count) {
        return Bags.in(akkord)
                .lines(files)
                .flatMap(line -> Arrays.asList(line.split(" ")))
                .reduceByKey(word -> word, word -> 1L, Long::sum)
                .topK(count, Pair::second);
    }
}
