package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.api.Disturbance;
import io.akkord.api.SweepReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares what a sweep finds with the list of known faults, so that a test fails both for a new fault and for a mended one. */
final class KnownFaults {
    private static final Path FILE = Path.of("src/test/resources/known-faults.txt");

    /** With this property, each sweep has this many runs instead of the few that the build has time for. */
    private static final Optional<Integer> RUNS = Optional.ofNullable(Integer.getInteger("sweep.runs"));

    private record Entry(String disturbance, Pattern text) {
        boolean covers(SweepReport.Violation violation) {
            return (disturbance.equals("NONE")
                            ? violation.disturbances().isEmpty()
                            : disturbance.equals("ANY")
                                    || violation.disturbances().contains(Disturbance.valueOf(disturbance)))
                    && text.matcher(violation.situation() + ": " + violation.problem())
                            .find();
        }
    }

    private KnownFaults() {}

    static void assertExactlyFoundBy(String name, Sweep<?>... sweeps) {
        List<Entry> known = entriesOf(name);
        List<SweepReport.Violation> found = Stream.of(sweeps)
                .flatMap(sweep -> knownViolationsOf(name, sweep, known).stream())
                .toList();
        assertThat(known)
                .filteredOn(entry -> found.stream().noneMatch(entry::covers))
                .as("faults that the sweep \"%s\" no longer finds: remove them from %s", name, FILE)
                .isEmpty();
    }

    private static List<SweepReport.Violation> knownViolationsOf(String name, Sweep<?> sweep, List<Entry> known) {
        SweepReport report = RUNS.map(runs -> sweep.withMaxRuns(runs)
                        .withParallelism(Runtime.getRuntime().availableProcessors())
                        .run())
                .orElseGet(sweep::run);
        List<SweepReport.Violation> unknown = report.violations().stream()
                .filter(violation -> known.stream().noneMatch(entry -> entry.covers(violation)))
                .toList();

        assertThat(report.points()).as("points of the sweep \"%s\"", name).isPositive();
        if (!unknown.isEmpty()) {
            throw new AssertionError(
                    "The sweep \"" + name + "\" has found a fault that is not in " + FILE + ". "
                            + new SweepReport(
                                    report.points(), report.runs(), report.excused(), unknown, report.trace()),
                    unknown.get(0).cause().orElse(null));
        }
        return report.violations();
    }

    private static List<Entry> entriesOf(String sweep) {
        try {
            return Files.readAllLines(FILE).stream()
                    .map(line -> line.split(" \\| ", 3))
                    .filter(fields -> fields[0].equals(sweep))
                    .map(fields -> new Entry(fields[1], Pattern.compile(fields[2], Pattern.DOTALL)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
