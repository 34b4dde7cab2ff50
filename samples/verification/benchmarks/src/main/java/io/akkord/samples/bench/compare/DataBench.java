package io.akkord.samples.bench.compare;

import io.akkord.api.SettingsException;
import io.akkord.samples.support.GeneratedFiles;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of the benchmarks on generated files: where these are, where the work runs, and how often. */
public final class DataBench {
    private static final double NANOS_A_SECOND = 1e9;

    @Option(names = "--runs", description = "Sets the number of measured runs of each case. Default: ${DEFAULT-VALUE}.")
    private int runs;

    @Option(names = "--warm", description = "Sets the number of unmeasured warm-up runs. Default: ${DEFAULT-VALUE}.")
    private int warm = 1;

    @Option(
            names = "--workers",
            description = "Sets the number of worker processes. With 0, the tasks run in this JVM. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int workers;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Sets the directory in which the input data is generated and kept. Default: a directory in"
                    + " .akkord/data.")
    private @Nullable Path data;

    public DataBench() {
        this(3);
    }

    public DataBench(int defaultRuns) {
        runs = defaultRuns;
    }

    public void check() {
        Options.requireAtLeast("--runs", runs, 1);
        Options.requireAtLeast("--warm", warm, 0);
        Options.requireAtLeast("--workers", workers, 0);
    }

    /** Refuses a word of {@code --only} that is in the name of no case. */
    public static void requireCases(List<String> only, List<String> names) {
        for (String word : only) {
            if (names.stream().noneMatch(name -> name.contains(word))) {
                throw new SettingsException("--only has \"" + word + "\"; the cases are " + String.join(", ", names));
            }
        }
    }

    public int runs() {
        return runs;
    }

    public int warm() {
        return warm;
    }

    public int workers() {
        return workers;
    }

    /** @param name of the folder, unless one was given */
    public Path folder(String name) {
        return GeneratedFiles.folder(data, name);
    }

    public Place place(RunDirectory run) {
        return workers == 0 ? Place.here(run.path()) : Place.onProcesses(run.path(), workers);
    }

    /**
     * Seconds of each measured run.
     *
     * @param times as many runs as were asked for, for work that is short
     */
    public List<Double> time(int times, Runnable work) {
        List<Double> seconds = new ArrayList<>();
        while (seconds.size() < times * (warm + runs)) {
            long start = System.nanoTime();
            work.run();
            seconds.add((System.nanoTime() - start) / NANOS_A_SECOND);
        }
        return seconds.subList(times * warm, seconds.size());
    }

    public static String line(String name, double seconds, boolean right) {
        return String.format(Locale.ROOT, "%-17s %7.3f s, %s", name, seconds, right ? "right" : "WRONG");
    }
}
