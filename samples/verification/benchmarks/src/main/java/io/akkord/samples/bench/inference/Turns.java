package io.akkord.samples.bench.inference;

import io.akkord.cluster.cli.output.ProgressBar;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.bench.BenchOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Warms up some systems and then times them in turn, so that a change in the machine's load affects all alike. */
final class Turns {

    private static final double NANOS_A_SECOND = 1e9;

    /** @param run classifies all files and returns their labels */
    record Contender(String system, Callable<List<Integer>> run) {}

    private Turns() {}

    /** Returns the measurements in the order of the contenders. Each has at least one run to warm up. */
    static List<Measured> measure(List<Contender> contenders, BenchOptions options, Terminal terminal)
            throws Exception {
        List<Measured> all = new ArrayList<>();
        for (Contender contender : contenders) {
            terminal.say("Warming up " + contender.system());
            long started = System.nanoTime();
            do {
                contender.run().call();
            } while (secondsSince(started) < options.warmSeconds());
            all.add(new Measured(contender.system(), List.of(), List.of()));
        }
        int turns = options.runs() * contenders.size();
        try (ProgressBar bar = terminal.progress("runs", turns)) {
            for (int turn = 0; turn < turns; turn++) {
                int at = turn % contenders.size();
                Contender contender = contenders.get(at);
                List<Double> seconds = new ArrayList<>(all.get(at).seconds());
                long started = System.nanoTime();
                List<Integer> labels = contender.run().call();
                double took = secondsSince(started);
                seconds.add(took);
                all.set(at, new Measured(contender.system(), seconds, labels));
                bar.update(turn + 1L, turns, String.format(Locale.ROOT, "%s %.2f s", contender.system(), took));
            }
        }
        return all;
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / NANOS_A_SECOND;
    }
}
