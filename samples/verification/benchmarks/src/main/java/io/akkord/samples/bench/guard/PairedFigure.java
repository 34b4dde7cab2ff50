package io.akkord.samples.bench.guard;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A figure by which two builds are compared: a field in the output of a benchmark, with flags that all releases know. */
enum PairedFigure {
    MERGE("tasksPerSecond", "merge", "--workers=2"),
    SUBMIT("tasksPerSecond", "submit", "--workers=2"),
    METG("metgMicros", "taskbench", "--metg"),
    GRAPHS("graphsPerSecond", "graphs", "--graphs=5000");

    final String field;
    final String benchmark;
    private final String option;

    PairedFigure(String field, String benchmark, String option) {
        this.field = field;
        this.benchmark = benchmark;
        this.option = option;
    }

    /** Its command line with further options, which take precedence over its own. */
    List<String> arguments(List<String> options) {
        List<String> all = new ArrayList<>(List.of("bench", benchmark, "--json"));
        if (options.stream().noneMatch(given -> given.split("=")[0].equals(option.split("=")[0]))) {
            all.add(option);
        }
        all.addAll(options);
        return all;
    }

    /** How many times as fast as the other build this one is. */
    double speedRatio(double ours, double theirs) {
        return this == METG ? theirs / ours : ours / theirs;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
