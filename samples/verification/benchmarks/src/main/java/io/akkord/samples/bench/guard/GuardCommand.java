package io.akkord.samples.bench.guard;

import io.akkord.api.Durability;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.Launcher;
import io.akkord.samples.bench.Medians;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The guard against becoming slower, as a command. */
@Command(
        name = "guard",
        description = {
            "Checks this build for performance regressions.",
            "A few graphs run in this JVM, alternating with a calibration loop. The speeds of the graphs relative to"
                    + " the calibration loop are compared with recorded ratios, so no absolute times from other"
                    + " machines or days are needed.",
            "With --against, the command compares two builds by running their benchmarks in pairs, which suits a"
                    + " noisy machine.",
            "The exit code is 1 if the runtime is slower than --allow permits."
        })
public final class GuardCommand implements Callable<Integer> {

    private static final int CALIBRATION_WARM = 20;

    private final Terminal terminal;

    @Option(
            names = "--allow",
            description = "Sets the lowest acceptable speed as a fraction, from 0 to 1, of the recorded baseline or of"
                    + " the speed of the build in --against. Default: 0.5, or 0.95 with --against.")
    private @Nullable Double allow;

    @Option(
            names = "--rounds",
            description = "Sets how many times each benchmark is measured. Default: 15, or 6 with --against.")
    private @Nullable Integer rounds;

    @Option(
            names = "--warm-seconds",
            description = "Sets the length of each warm-up, in seconds. Default: 6, or each benchmark's own default"
                    + " with --against.")
    private @Nullable Integer warmSeconds;

    @Option(
            names = "--against",
            paramLabel = "CHECKOUT",
            description = "Specifies a built checkout or an installation to compare with.")
    private @Nullable Path against;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "FIGURE",
            description = "Selects benchmarks from merge, submit, metg and graphs. This option requires --against."
                    + " Default: all.")
    private List<PairedFigure> only = new ArrayList<>();

    @Option(
            names = "--with",
            paramLabel = "OPTION",
            description = "Passes an option to the benchmarks of both builds, as in --with=--runs=3. This option"
                    + " requires --against and can be repeated.")
    private List<String> with = new ArrayList<>();

    @Mixin
    private RunOptions run = new RunOptions();

    public GuardCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (!(allow() >= 0 && allow() <= 1)) {
            throw new SettingsException("--allow is " + allow() + "; give a fraction from 0 to 1, such as 0.5");
        }
        Options.requireAtLeast("--rounds", rounds(), against == null ? 1 : 2);
        Options.requireAtLeast("--warm-seconds", warmSeconds(), 0);
        if (against == null && !(only.isEmpty() && with.isEmpty())) {
            throw new SettingsException("--only and --with need --against; name the build to compare with");
        }
        return against == null ? compareWithRecorded() : compareWith(Launcher.at(against));
    }

    private double allow() {
        return Objects.requireNonNullElse(allow, against == null ? 0.5 : 0.95);
    }

    private int rounds() {
        return Objects.requireNonNullElse(rounds, against == null ? 15 : 6);
    }

    private int warmSeconds() {
        return Objects.requireNonNullElse(warmSeconds, 6);
    }

    private int compareWith(Launcher other) throws IOException {
        String own = System.getenv("AKKORD_LAUNCHER");
        if (own == null) {
            throw new SettingsException("--against runs this build by its launcher; start it by the script akkord");
        }
        Path directory = run.directory("guard").path();
        terminal.say("guard  " + rounds() + " pairs with " + other.script() + "   files: " + directory);
        PairedGuard guard = new PairedGuard(
                new Build(Launcher.at(Path.of(own)), directory.resolve("ours")),
                new Build(other, directory.resolve("theirs")),
                terminal,
                run);
        List<String> options = new ArrayList<>(with);
        if (warmSeconds != null) {
            options.add("--warm-seconds=" + warmSeconds);
        }
        int code = ExitCode.OK;
        for (PairedFigure figure : guard.figures(only)) {
            if (guard.isSlower(figure, options, rounds(), allow())) {
                terminal.error(figure.label() + " is below " + allow()
                        + " of the other build's speed; find the change that caused it");
                code = ExitCode.FAILED;
            }
        }
        return code;
    }

    private int compareWithRecorded() throws Exception {
        RunDirectory directory = run.directory("guard");
        terminal.say("guard  " + rounds() + " rounds in this JVM   files: " + directory.path());
        List<GuardVerdict> verdicts = verdicts(measure(directory));
        verdicts.forEach(this::tell);
        List<String> slower = verdicts.stream()
                .filter(verdict -> verdict.isBelow(allow()))
                .map(GuardVerdict::name)
                .toList();
        if (slower.isEmpty()) {
            return ExitCode.OK;
        }
        terminal.error("the runtime has become slower: " + String.join(", ", slower) + " below " + allow()
                + " of what was recorded. Run it again on a quiet machine; if the slowdown persists, find"
                + " the change that caused it");
        return ExitCode.FAILED;
    }

    /** Ratios by figure, a round each. */
    private Map<String, List<Double>> measure(RunDirectory directory) throws Exception {
        for (int i = 0; i < CALIBRATION_WARM; i++) {
            Calibration.rate();
        }
        Map<String, List<Double>> ratios = new LinkedHashMap<>();
        try (Place place = Place.here(directory.path())) {
            List<Guarded> all = List.of(
                    Guarded.merge("merge-none", Durability.NONE),
                    Guarded.merge("merge-recorded", Durability.RECORDED),
                    Guarded.stencil("stencil-none", Durability.NONE),
                    Guarded.impureChain("impure-none", Durability.NONE));
            for (Guarded each : all) {
                each.warm(place.session(), warmSeconds());
            }
            for (int round = 0; round < rounds(); round++) {
                for (Guarded each : all) {
                    double before = Calibration.rate();
                    double rate = each.rate(place.session());
                    double calibration = (before + Calibration.rate()) / 2;
                    ratios.computeIfAbsent(each.name(), name -> new ArrayList<>())
                            .add(rate / calibration);
                }
            }
        }
        return ratios;
    }

    private static List<GuardVerdict> verdicts(Map<String, List<Double>> ratios) {
        Properties recorded = recorded();
        List<GuardVerdict> verdicts = new ArrayList<>();
        ratios.forEach((name, all) -> verdicts.add(
                new GuardVerdict(name, all, Double.parseDouble(Objects.requireNonNull(recorded.getProperty(name))))));
        return verdicts;
    }

    static Properties recorded() {
        Properties recorded = new Properties();
        try (InputStream in = Objects.requireNonNull(GuardCommand.class.getResourceAsStream("recorded.properties"))) {
            recorded.load(in);
            return recorded;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void tell(GuardVerdict verdict) {
        terminal.say(String.format(
                Locale.ROOT,
                "%-16s %.2g of the calibration's rate, %.0f %% of the recorded %.2g (rounds from %.2g to %.2g)",
                verdict.name(),
                verdict.ratio(),
                verdict.share() * 100,
                verdict.recorded(),
                Medians.at(verdict.ratios(), 0),
                Medians.at(verdict.ratios(), 1)));
        run.print(
                terminal,
                Json.object()
                        .put("benchmark", "guard")
                        .put("what", verdict.name())
                        .put("ratio", verdict.ratio())
                        .put("recorded", verdict.recorded())
                        .put("share", verdict.share())
                        .put("allowed", allow())
                        .put("slower", verdict.isBelow(allow()))
                        .put("load", Load.average()));
    }
}
