package io.akkord.learn.evaluate;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Prints evaluations. */
final class Report {

    private static final int MOST_CLASSES = 50;

    private Report() {}

    static String of(Evaluation evaluation) {
        return String.format(Locale.ROOT, "%-17s  %,d", "rows", evaluation.count())
                + metrics(evaluation, score -> Metric.text(score.applyAsDouble(evaluation)))
                + classes(evaluation);
    }

    /** Returns a line for each metric that the evaluation has, with the text that a function gives for it. */
    static String metrics(Evaluation example, Function<ToDoubleFunction<Evaluation>, String> text) {
        StringBuilder lines = new StringBuilder();
        for (Metric metric : example.metrics()) {
            boolean isMacro = metric == Metric.PRECISION
                    || metric == Metric.RECALL
                    || metric == Metric.F1
                    || (metric == Metric.ROC_AUC && example.curves().size() > 2);
            lines.append(String.format(
                    Locale.ROOT, "%n%-17s  %s%s", metric, text.apply(metric::of), isMacro ? "  (macro average)" : ""));
        }
        for (String name : example.scores().orElse(Map.of()).keySet()) {
            lines.append(String.format(
                    Locale.ROOT,
                    "%n%-17s  %s",
                    name,
                    text.apply(each -> each.scores().orElse(Map.of()).getOrDefault(name, Double.NaN))));
        }
        return lines.toString();
    }

    private static String classes(Evaluation evaluation) {
        List<String> all = evaluation.target().classes();
        if (all.isEmpty()) {
            return "";
        }
        List<String> shown = all.subList(0, Math.min(MOST_CLASSES, all.size()));
        int width = shown.stream().mapToInt(String::length).reduce("class".length(), Math::max);
        List<ClassScorer.Measure> measures = Stream.of(ClassScorer.Measure.values())
                .filter(each -> each != ClassScorer.Measure.AVERAGE_PRECISION || evaluation.hasAreas())
                .toList();
        StringBuilder lines = new StringBuilder(
                String.format(Locale.ROOT, "%n%n%s  %9s", "class" + " ".repeat(width - "class".length()), "support"));
        measures.forEach(measure -> lines.append(String.format(Locale.ROOT, "  %9s", measure.title)));
        for (String label : shown) {
            lines.append(String.format(
                    Locale.ROOT,
                    "%n%s  %9s",
                    label + " ".repeat(width - label.length()),
                    ConfusionMatrix.text(evaluation.confusion().actual(all.indexOf(label)))));
            for (ClassScorer.Measure measure : measures) {
                String score =
                        String.format(Locale.ROOT, "%9s", Metric.text(new ClassScorer(measure, label).of(evaluation)));
                lines.append(" ".repeat(2 + Math.max(0, measure.title.length() - score.length())))
                        .append(score);
            }
        }
        return lines
                + (shown.size() < all.size()
                        ? String.format(Locale.ROOT, "%nand %d more classes", all.size() - shown.size())
                        : "");
    }
}
