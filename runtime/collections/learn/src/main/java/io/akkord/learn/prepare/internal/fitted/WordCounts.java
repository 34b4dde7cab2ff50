package io.akkord.learn.prepare.internal.fitted;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;

/**
 * Has a number for each word of a vocabulary: how often a text has it.
 *
 * @param words sorted
 * @param wordsPerRow how many different ones a training row had on average, if that is known
 */
public record WordCounts(Layout input, Feature text, List<String> words, Optional<Double> wordsPerRow)
        implements Transform {

    private static final double USUAL_WORDS_PER_ROW = 200;

    public WordCounts {
        words = Replacement.requireSorted(words);
    }

    /** For workers. */
    public static Transform fit(Dataset data, Feature text, int vocabulary, WordStatistics seen) {
        return ofWords(data, text, seen.mostFrequent(vocabulary));
    }

    static WordCounts ofWords(Dataset data, Feature text, WordStatistics kept) {
        return new WordCounts(
                data.layout(),
                text,
                requireAny(text, kept.words()),
                Optional.of((double) LongStream.of(kept.texts()).sum() / data.count()));
    }

    public static List<String> requireAny(Feature text, List<String> words) {
        if (words.isEmpty()) {
            throw new LearnException("\"" + text.name()
                    + "\" has no word of two or more letters in any row; leave it out, or take Prepare.oneHot");
        }
        return words;
    }

    @Override
    public Layout layout() {
        return new Replacement(input, List.of(text)).layout(words.stream().map(word -> text.name() + ":" + word));
    }

    @Override
    public Rows apply(Rows rows) {
        return applySparse(rows).dense();
    }

    @Override
    public Rows applySparse(Rows rows) {
        ToIntFunction<String> index = Replacement.indexIn(words, 10L * rows.count());
        return new Replacement(input, List.of(text)).widened(rows, words.size(), (row, first, out) -> {
            List<String> all = Tokenizer.wordsOf(text.in(rows, row));
            int[] found = new int[all.size()];
            for (int i = 0; i < found.length; i++) {
                found[i] = index.applyAsInt(all.get(i));
            }
            Arrays.sort(found);
            for (int from = 0, to = 0; from < found.length; from = to) {
                while (to < found.length && found[to] == found[from]) {
                    to++;
                }
                if (found[from] >= 0) {
                    out.add(first + found[from], to - from);
                }
            }
        });
    }

    @Override
    public double storedPerRow(double given) {
        return given + wordsPerRow.orElse(Math.min(words.size(), USUAL_WORDS_PER_ROW));
    }

    public void write(ModelWriter out) {
        out.setting("column", text.name());
        out.setting("words", words);
        wordsPerRow.ifPresent(mean -> out.setting("wordsPerRow", mean));
    }

    public static WordCounts read(ModelReader in) {
        Feature text = Feature.ofText(in.layout(), in.setting("column", String.class));
        return new WordCounts(
                in.layout(),
                text,
                List.of(in.setting("words", String[].class)),
                in.has("wordsPerRow") ? Optional.of(in.setting("wordsPerRow", Double.class)) : Optional.empty());
    }
}
