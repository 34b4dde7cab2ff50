package io.akkord.samples.bench.report;

import io.akkord.api.AkkordException;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.RunDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the sections of the performance page and writes their tables. */
@Command(
        name = "report",
        description = {
            "Measures everything on the performance page and writes its tables.",
            "The command runs the benchmarks of each section, and then updates docs/performance.md and README.md in"
                    + " the checkout. A section that fails keeps its old table, and the other sections still run.",
            "The exit code is 0 only if all sections were written. It does not depend on the targets."
        })
public final class ReportCommand implements Callable<Integer> {

    private final Terminal terminal;
    private final Path checkout;
    private final long started = System.nanoTime();

    @Option(names = "--only", split = ",", paramLabel = "SECTION", description = "Selects sections. Default: all.")
    private List<String> only = List.of();

    @Option(names = "--list", description = "Lists the sections with their expected minutes on two cores.")
    private boolean list;

    @Option(
            names = "--python",
            description = "Selects the Python interpreter that has the packages of the other systems. Default:"
                    + " ${DEFAULT-VALUE}.")
    private String python = "python3";

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description = "Writes the tables from the directory of an earlier report, without measuring.")
    private @Nullable Path from;

    public ReportCommand(Terminal terminal) {
        this(
                terminal,
                Path.of(System.getenv().getOrDefault("AKKORD_LAUNCHER", "akkord"))
                        .resolveSibling(""));
    }

    ReportCommand(Terminal terminal, Path checkout) {
        this.terminal = terminal;
        this.checkout = checkout.toAbsolutePath();
    }

    @Override
    public Integer call() throws IOException {
        List<Section> sections = chosen();
        if (list) {
            sections.forEach(section -> terminal.data(minutes(section.word(), section.minutes)));
            terminal.data(minutes("total", total(sections)));
            return ExitCode.OK;
        }
        if (!Files.isRegularFile(checkout.resolve(Pages.PERFORMANCE))) {
            throw new SettingsException(checkout + " has no " + Pages.PERFORMANCE + "; run ./akkord in a checkout");
        }
        for (Section section : sections) {
            new Pages(checkout).require(section);
        }
        return from == null ? measure(sections) : render(sections, from);
    }

    private List<Section> chosen() {
        List<String> words = Stream.of(Section.values()).map(Section::word).toList();
        for (String word : only) {
            if (!words.contains(word)) {
                throw new SettingsException(
                        "--only has \"" + word + "\"; the sections are " + String.join(", ", words));
            }
        }
        return Stream.of(Section.values())
                .filter(section -> only.isEmpty() || only.contains(section.word()))
                .toList();
    }

    private int measure(List<Section> sections) throws IOException {
        Path directory =
                RunDirectory.create("report", checkout.resolve(".akkord/runs")).path();
        for (Section section : sections) {
            Files.createDirectory(directory.resolve(section.word()));
        }
        Conditions conditions = Conditions.of(checkout);
        // The commands run in the checkout, where a relative path would mean something else.
        String interpreter =
                python.contains("/") ? Path.of(python).toAbsolutePath().toString() : python;
        terminal.say(
                "report  " + conditions.commit() + ", about " + total(sections) + " minutes   files: " + directory);
        return write(
                sections,
                directory,
                section -> new Measurement(section, conditions, interpreter, terminal, position(section, sections)));
    }

    private int render(List<Section> sections, Path directory) {
        List<Section> found = sections.stream()
                .filter(section -> !only.isEmpty() || Files.isDirectory(directory.resolve(section.word())))
                .toList();
        if (found.isEmpty()) {
            throw new SettingsException("--from " + directory + " has no section; give the directory of a report");
        }
        return write(found, directory, section -> (file, command, times) -> {
            if (!Files.exists(file)) {
                throw new AkkordException("akkord " + command + " has no complete output");
            }
        });
    }

    private int write(List<Section> sections, Path directory, Function<Section, Runs.Source> sources) {
        List<String> failed = new ArrayList<>();
        for (Section section : sections) {
            Path folder = directory.resolve(section.word());
            try {
                Runs runs = new Runs(folder, sources.apply(section));
                Table table = section.table.apply(runs);
                String conditions = Files.readString(folder.resolve(Measurement.CONDITIONS));
                new Pages(checkout).write(section, table, "```sh\n" + runs.commands() + "\n```\n\n" + conditions);
                terminal.say(position(section, sections).get() + "written\n" + table.markdown());
            } catch (AkkordException | IOException | UncheckedIOException e) {
                Path log = folder.resolve(Measurement.LOG);
                terminal.error(section.word() + ": " + e.getMessage() + (Files.exists(log) ? "; see " + log : ""));
                failed.add(section.word());
            }
        }
        if (!failed.isEmpty()) {
            terminal.error("some sections keep their old tables; measure them with --only " + String.join(",", failed));
        }
        return failed.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private Supplier<String> position(Section section, List<Section> all) {
        return () -> {
            Duration elapsed = Duration.ofNanos(System.nanoTime() - started);
            return String.format(
                    Locale.ROOT,
                    "[section %d of %d, %d:%02d elapsed] %s: ",
                    all.indexOf(section) + 1,
                    all.size(),
                    elapsed.toMinutes(),
                    elapsed.toSecondsPart(),
                    section.word());
        };
    }

    private static int total(List<Section> sections) {
        return sections.stream().mapToInt(section -> section.minutes).sum();
    }

    private static String minutes(String name, int minutes) {
        return String.format(Locale.ROOT, "%-17s %3d min", name, minutes);
    }
}
