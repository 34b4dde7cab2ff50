package io.akkord.samples.bench.guard;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Runs benchmarks of two builds in pairs. The order within a pair alternates, so a drift of the machine favours neither. */
record PairedGuard(Build ours, Build theirs, Terminal terminal, RunOptions run) {

    /** Returns the wanted figures or, if none is named, all that the other build can measure. */
    List<PairedFigure> figures(List<PairedFigure> wanted) throws IOException {
        List<PairedFigure> figures = new ArrayList<>();
        for (PairedFigure figure : wanted.isEmpty() ? List.of(PairedFigure.values()) : wanted) {
            String lack = theirs.launcher().script() + " has no bench " + figure.benchmark;
            if (theirs.has(figure)) {
                figures.add(figure);
            } else if (wanted.isEmpty() && figure == PairedFigure.GRAPHS) {
                terminal.say(lack + ", so that is left out");
            } else {
                throw new SettingsException(lack + "; specify another build, or other benchmarks with --only");
            }
        }
        return figures;
    }

    /** Measures and reports one figure, and says whether this build is slower than is allowed. */
    boolean isSlower(PairedFigure figure, List<String> options, int pairs, double allowed) throws IOException {
        List<Double> own = new ArrayList<>();
        List<Double> other = new ArrayList<>();
        List<Double> ratios = new ArrayList<>();
        for (int pair = 0; pair < pairs; pair++) {
            if (pair % 2 == 0) {
                own.add(ours.measure(figure, options));
                other.add(theirs.measure(figure, options));
            } else {
                other.add(theirs.measure(figure, options));
                own.add(ours.measure(figure, options));
            }
            ratios.add(figure.speedRatio(own.get(pair), other.get(pair)));
            terminal.say(String.format(
                    Locale.ROOT,
                    "  %s, pair %d: %s %,.1f against %,.1f",
                    figure.label(),
                    pair + 1,
                    figure.field,
                    own.get(pair),
                    other.get(pair)));
        }
        PairedVerdict verdict = new PairedVerdict(ratios);
        String word = verdict.word(allowed);
        boolean isSlower = word.equals(PairedVerdict.SLOWER);
        terminal.say(String.format(
                Locale.ROOT,
                "%-7s %.2f times as fast (95 %% interval: %.2f to %.2f): %s",
                figure.label(),
                verdict.ratio(),
                verdict.low(),
                verdict.high(),
                word));
        run.print(
                terminal,
                Json.object()
                        .put("benchmark", "guard")
                        .put("what", figure.label())
                        .put("against", theirs.launcher().script().toString())
                        .put("figure", figure.field)
                        .put("ours", own)
                        .put("theirs", other)
                        .put("ratio", verdict.ratio())
                        .put("low", verdict.low())
                        .put("high", verdict.high())
                        .put("allowed", allowed)
                        .put("verdict", word)
                        .put("slower", isSlower)
                        .put("load", Load.average()));
        return isSlower;
    }
}
