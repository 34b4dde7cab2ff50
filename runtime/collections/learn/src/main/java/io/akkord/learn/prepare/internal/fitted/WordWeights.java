package io.akkord.learn.prepare.internal.fitted;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.io.IOException;
import java.util.stream.LongStream;

/** Multiplies the counts of words by their inverse document frequency, and scales those of each text to the Euclidean length 1. */
public record WordWeights(WordCounts counts, double[] idf) implements Transform {

    /** For workers. */
    public static Transform fit(Dataset data, Feature text, int vocabulary, WordStatistics seen) {
        WordStatistics kept = seen.mostFrequent(vocabulary);
        double all = data.count() + 1.0;
        return new WordWeights(
                WordCounts.ofWords(data, text, kept),
                LongStream.of(kept.texts())
                        .mapToDouble(texts -> StrictMath.log(all / (texts + 1.0)) + 1)
                        .toArray());
    }

    @Override
    public Layout layout() {
        return counts.layout();
    }

    @Override
    public Rows apply(Rows rows) {
        return applySparse(rows).dense();
    }

    @Override
    public Rows applySparse(Rows rows) {
        Rows counted = counts.applySparse(rows);
        double[] values = counted.values();
        int first = counted.width() - idf.length;
        for (int row = 0; row < counted.count(); row++) {
            int end = counted.start(row + 1);
            int at = end;
            double squares = 0;
            while (at > counted.start(row) && counted.column(at - 1) >= first) {
                at--;
                values[at] *= idf[counted.column(at) - first];
                squares += values[at] * values[at];
            }
            for (double length = Math.sqrt(squares); at < end; at++) {
                values[at] /= length;
            }
        }
        return counted;
    }

    @Override
    public double storedPerRow(double given) {
        return counts.storedPerRow(given);
    }

    public void write(ModelWriter out) throws IOException {
        counts.write(out);
        out.array("idf", idf, idf.length);
    }

    public static WordWeights read(ModelReader in) throws IOException {
        WordCounts counts = WordCounts.read(in);
        return new WordWeights(counts, in.array("idf", counts.words().size()));
    }
}
