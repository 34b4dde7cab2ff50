package io.akkord.learn.evaluate;

import io.akkord.learn.data.LearnException;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Draws a confusion matrix. */
final class ConfusionPicture {
    private static final int GAP = 8;
    private static final int TITLE = 28;

    private ConfusionPicture() {}

    static String of(ConfusionMatrix matrix) {
        List<String> names = matrix.classes().stream().map(Svg::shortened).toList();
        if (names.isEmpty()) {
            throw new LearnException("a regression model has no confusion matrix; evaluate a classifier");
        }
        int margin = TITLE + GAP + widest(names.stream());
        int cell = Math.max(
                names.size() <= 5 ? 64 : 32,
                GAP + widest(DoubleStream.of(matrix.cells()).mapToObj(ConfusionMatrix::text)));
        int side = names.size() * cell;
        Svg svg = new Svg(margin + side + GAP, margin + side + GAP, "Confusion matrix");
        svg.text(margin + side / 2, TITLE / 2, "middle", "black", "predicted");
        svg.upright(TITLE / 2, margin + side / 2, "middle", "actual");
        svg.box(margin, margin, side, side, blue(0));
        for (int actual = 0; actual < names.size(); actual++) {
            int y = margin + actual * cell;
            svg.text(margin - GAP, y + cell / 2, "end", "black", names.get(actual));
            svg.upright(y + cell / 2, margin - GAP, "start", names.get(actual));
            double all = matrix.actual(actual);
            for (int predicted = 0; predicted < names.size(); predicted++) {
                double weight = matrix.at(actual, predicted);
                if (weight > 0) {
                    int x = margin + predicted * cell;
                    svg.box(x, y, cell, cell, blue(weight / all));
                    String ink = weight / all > 0.4 ? "white" : "black";
                    svg.text(x + cell / 2, y + cell / 2, "middle", ink, ConfusionMatrix.text(weight));
                }
            }
        }
        return svg.end();
    }

    private static int widest(Stream<String> texts) {
        return Svg.LETTER * texts.mapToInt(String::length).max().orElse(0);
    }

    /** By the root, so that rare mistakes show. */
    private static String blue(double share) {
        double depth = Math.sqrt(share);
        return String.format(
                Locale.ROOT, "rgb(%.0f,%.0f,%.0f)", 244 - 236 * depth, 248 - 180 * depth, 252 - 112 * depth);
    }
}
