package io.akkord.learn.evaluate;

import io.akkord.learn.data.LearnException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws curves in the unit square, with a legend beside it. */
final class CurvePicture {
    private static final int SIDE = 400;
    private static final int LEFT = 56;
    private static final int TOP = 16;
    private static final int BOTTOM = 48;
    private static final int LINE = 18;
    private static final int TICKS = 5;
    private static final int LEGEND = LEFT + SIDE + 20;
    private static final List<String> COLOURS = List.of(
            "#0b62a4", "#e07b00", "#1b8a3a", "#c62828", "#7b4fb0", "#7a5230", "#d0529c", "#555555", "#9a9a00",
            "#00a0b0");

    private final Svg svg;
    private final List<String> legend;

    private CurvePicture(String title, List<Curve> curves, String area, ToDoubleFunction<Curve> size) {
        if (curves.isEmpty()) {
            throw new LearnException("all rows are of one class, so there is no curve; give rows of two or more");
        }
        legend = curves.stream()
                .map(curve -> Svg.shortened(curve.label()) + ", " + area + " " + Metric.text(size.applyAsDouble(curve)))
                .toList();
        int letters = legend.stream().mapToInt(String::length).max().orElseThrow();
        svg = new Svg(LEGEND + LINE + letters * Svg.LETTER, TOP + Math.max(SIDE + BOTTOM, legend.size() * LINE), title);
    }

    static String roc(List<Curve> curves) {
        CurvePicture picture = new CurvePicture("ROC curves", curves, "AUC", Curve::rocAuc);
        picture.axes("false positive rate", "true positive rate");
        picture.svg.line(at(0, 0) + " " + at(1, 1), "#bbbbbb", 1);
        for (int i = 0; i < curves.size(); i++) {
            picture.draw(
                    i, curves.get(i).points().stream().map(point -> at(point.falsePositiveRate(), point.recall())));
        }
        return picture.svg.end();
    }

    static String precisionRecall(List<Curve> curves) {
        CurvePicture picture = new CurvePicture("Precision over recall", curves, "AP", Curve::averagePrecision);
        picture.axes("recall", "precision");
        for (int i = 0; i < curves.size(); i++) {
            picture.draw(i, steps(curves.get(i).points()));
        }
        return picture.svg.end();
    }

    /** A straight line between two thresholds would promise a precision that none gives. */
    private static Stream<String> steps(List<Curve.Point> points) {
        return IntStream.range(1, points.size())
                .boxed()
                .flatMap(i -> Stream.of(points.get(i - 1), points.get(i))
                        .map(end -> at(end.recall(), points.get(i).precision())));
    }

    private void axes(String across, String up) {
        for (int tick = 0; tick <= TICKS; tick++) {
            double share = (double) tick / TICKS;
            String number = String.format(Locale.ROOT, "%.1f", share);
            svg.line(at(share, 0) + " " + at(share, 1), "#e4e4e4", 1);
            svg.line(at(0, share) + " " + at(1, share), "#e4e4e4", 1);
            svg.text(x(share), y(0) + 14, "middle", "black", number);
            svg.text(x(0) - 8, y(share), "end", "black", number);
        }
        svg.text(x(0.5), y(0) + 34, "middle", "black", across);
        svg.upright(14, y(0.5), "middle", up);
    }

    /** A pixel that repeats is left out, so the picture stays small however many thresholds there are. */
    private void draw(int curve, Stream<String> pixels) {
        List<String> path = new ArrayList<>();
        pixels.forEachOrdered(pixel -> {
            if (path.isEmpty() || !path.getLast().equals(pixel)) {
                path.add(pixel);
            }
        });
        String colour = COLOURS.get(curve % COLOURS.size());
        svg.line(String.join(" ", path), colour, 2);
        svg.box(LEGEND, TOP + curve * LINE + 2, 12, 4, colour);
        svg.text(LEGEND + LINE, TOP + curve * LINE + 4, "start", "black", legend.get(curve));
    }

    private static String at(double across, double up) {
        return x(across) + "," + y(up);
    }

    private static int x(double share) {
        return LEFT + (int) Math.round(share * SIDE);
    }

    private static int y(double share) {
        return TOP + SIDE - (int) Math.round(share * SIDE);
    }
}
