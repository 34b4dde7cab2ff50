package io.akkord.learn.prepare.fitted;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Has a number for each word of a vocabulary: how often a text has it.
 *
 * @param words sorted
 */
public record WordCounts(Layout input, Feature text, List<String> words) implements Transform {

    public WordCounts {
        words = Replacement.requireSorted(words);
    }

    /** For workers. */
    public static Transform of(Dataset data, Feature text, int vocabulary, Frequencies seen) {
        if (seen.counts().isEmpty()) {
            throw new LearnException("\"" + text.name()
                    + "\" has no word of two or more letters in any row; leave it out, or take Prepare.oneHot");
        }
        return new WordCounts(data.layout(), text, seen.mostFrequent(vocabulary));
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
            int[] found = Frequencies.wordsOf(text.in(rows, row))
                    .mapToInt(index)
                    .filter(each -> each >= 0)
                    .sorted()
                    .toArray();
            for (int from = 0, to = 0; from < found.length; from = to) {
                while (to < found.length && found[to] == found[from]) {
                    to++;
                }
                out.add(first + found[from], to - from);
            }
        });
    }

    @Override
    public double storedPerRow(double given) {
        return given + Math.min(words.size(), 20);
    }

    public void write(ModelWriter out) {
        out.setting("column", text.name());
        out.setting("words", words);
    }

    public static WordCounts read(ModelReader in) {
        Feature text = Feature.ofText(in.layout(), in.setting("column", String.class));
        return new WordCounts(in.layout(), text, List.of(in.setting("words", String[].class)));
    }
}
