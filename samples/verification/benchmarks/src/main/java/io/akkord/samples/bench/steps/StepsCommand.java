package io.akkord.samples.bench.steps;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.samples.bench.JavaPeer;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The comparison of durable steps with DBOS, as a command. */
@Command(
        name = "steps",
        description = {
            "Compares the latency of durable steps with DBOS.",
            "Akkord runs on LevelDB and on PostgreSQL, alternating with DBOS on the same PostgreSQL server. The case"
                    + " paced starts 20 workflows of one step a second. The case concurrent has 64 callers with"
                    + " workflows of five steps. In the case sequential, one caller runs single steps and long"
                    + " workflows without a pause.",
            "Each case starts a new JVM for each system, and Maven downloads DBOS. The benchmark takes about 17"
                    + " minutes."
        })
public final class StepsCommand implements Callable<Integer> {

    private static final String DBOS = "dbos";

    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(10);

    private enum Case {
        PACED,
        CONCURRENT,
        SEQUENTIAL
    }

    private final Terminal terminal;
    private Duration shownAge = Duration.ZERO;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "CASE",
            description = "Selects among the cases paced, concurrent and sequential. Default: all.")
    private List<String> only = List.of("paced", "concurrent", "sequential");

    @Option(
            names = "--paced-runs",
            description = "Sets the number of workflows in the paced case. Default: ${DEFAULT-VALUE}.")
    private int pacedRuns = 1000;

    @Option(
            names = "--concurrent-seconds",
            description = "Sets how many seconds each JVM runs before the concurrent measurement, including its"
                    + " startup. Default: ${DEFAULT-VALUE}.")
    private int concurrentSeconds = 60;

    @Option(names = "--steps", description = "Sets the number of steps in each workflow. Default: ${DEFAULT-VALUE}.")
    private int steps = 1000;

    @Option(
            names = "--rounds",
            description =
                    "Sets the number of rounds in each measurement. A round runs single-step graphs for"
                            + " one second, one multi-step workflow, or concurrent callers for five seconds. Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(
            names = "--early-seconds",
            description = "Sets how many seconds each JVM runs before the early measurement, including its startup."
                    + " Default: ${DEFAULT-VALUE}.")
    private int earlySeconds = 15;

    @Option(
            names = "--warm-seconds",
            description = "Sets how many seconds each JVM runs before the warm measurement, including its startup."
                    + " Default: ${DEFAULT-VALUE}.")
    private int warmSeconds = 150;

    @Option(
            names = "--postgresql",
            paramLabel = "URL",
            description = "Specifies the JDBC URL of a database in which two schemas are created and dropped. The"
                    + " password is read from AKKORD_POSTGRESQL_PASSWORD. Default: a temporary server that syncs"
                    + " each commit.")
    private @Nullable String url;

    @Option(
            names = "--postgresql-user",
            paramLabel = "NAME",
            description = "Specifies the database user. Default: ${DEFAULT-VALUE}.")
    private String user = "akkord";

    @Option(
            names = "--java-option",
            paramLabel = "OPTION",
            description = "Passes an option to the JVM of each measured system. This option can be repeated.")
    private List<String> javaOptions = new ArrayList<>();

    @Option(
            names = "--peers",
            paramLabel = "DIR",
            description = "Specifies the directory with the benchmark programs of other systems. Default:"
                    + " samples/verification/benchmarks/peers in this checkout.")
    private Path peers = Path.of(System.getenv().getOrDefault("AKKORD_LAUNCHER", "akkord"))
            .resolveSibling("samples/verification/benchmarks/peers");

    @Mixin
    private RunOptions run = new RunOptions();

    public StepsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--steps", steps, 1);
        Options.requireAtLeast("--rounds", rounds, 1);
        Options.requireAtLeast("--early-seconds", earlySeconds, 0);
        Options.requireAtLeast("--warm-seconds", warmSeconds, 0);
        Options.requireAtLeast("--paced-runs", pacedRuns, 1);
        Options.requireAtLeast("--concurrent-seconds", concurrentSeconds, 0);
        List<Case> cases = only.stream().map(StepsCommand::caseOf).distinct().toList();
        if (url != null && !PostgresAccess.isWellFormed(url)) {
            throw new SettingsException("--postgresql needs a URL such as jdbc:postgresql://127.0.0.1:5432/akkord");
        }
        Path peer = peers.resolve("steps").resolve("DbosSteps.java");
        if (!Files.isRegularFile(peer)) {
            throw new SettingsException("there is no " + peer
                    + "; give --peers the folder samples/verification/benchmarks/peers of a checkout");
        }
        Path directory = run.directory("steps").path().toAbsolutePath();
        terminal.say("steps  in turn with DBOS   files: " + directory);
        String dbos = new JavaPeer(peer).compile(directory.resolve("classes"), Callers.class);
        if (url != null) {
            String password = System.getenv().getOrDefault("AKKORD_POSTGRESQL_PASSWORD", "");
            for (Case each : cases) {
                compare(each, new StepsDatabase(url, user, password), dbos, directory);
            }
        } else {
            try (PostgresServer server = PostgresServer.start()) {
                PostgresAccess access = server.access();
                for (Case each : cases) {
                    compare(each, new StepsDatabase(access.url(), access.user(), access.password()), dbos, directory);
                }
            }
        }
        return ExitCode.OK;
    }

    private static Case caseOf(String name) {
        return Stream.of(Case.values())
                .filter(each -> labelOf(each).equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new SettingsException("--only takes paced, concurrent and sequential, but not " + name));
    }

    private static String labelOf(Case chosen) {
        return chosen.name().toLowerCase(Locale.ROOT);
    }

    private void compare(Case chosen, StepsDatabase database, String dbosClasses, Path parent)
            throws IOException, SQLException {
        try (database) {
            Path directory = Files.createDirectory(parent.resolve(labelOf(chosen)));
            Path settings = Files.writeString(directory.resolve("postgresql.conf"), StepsDatabase.SETTINGS);
            String ours = System.getProperty("java.class.path");
            String main = AkkordSteps.class.getName();
            Workload first = chosen == Case.SEQUENTIAL ? Workload.ONE_EFFECT : Workload.TUTORIAL;
            try (StepsProcess dbos = start(DBOS, java(database, "-cp", dbosClasses, "DbosSteps"), directory, first);
                    StepsProcess levelDb =
                            start("akkord-leveldb", java(database, "-cp", ours, main), directory, first);
                    StepsProcess postgres = start(
                            "akkord-postgresql",
                            java(database, "-Dconfig.file=" + settings, "-cp", ours, main),
                            directory,
                            first)) {
                shownAge = Duration.ZERO;
                measure(chosen, new StepRounds(List.of(dbos, levelDb, postgres), steps, age -> show(chosen, age)));
            }
        }
    }

    private void show(Case running, Duration age) {
        if (age.minus(shownAge).compareTo(PROGRESS_EVERY) >= 0) {
            shownAge = age;
            terminal.say("  " + labelOf(running) + ": each system has run for " + age.toSeconds() + " s");
        }
    }

    /** Akkord's variables are left out, because they could direct a program to a journal that is in use. */
    private ProcessBuilder java(StepsDatabase database, String... words) {
        ProcessBuilder java = new ProcessBuilder(JavaPeer.java());
        java.command().addAll(javaOptions);
        java.command().addAll(List.of(words));
        java.environment().keySet().removeIf(name -> name.startsWith("AKKORD_"));
        java.environment().putAll(database.environment());
        return java;
    }

    /** Waits for the first result, so that each system has the machine to itself while it starts. */
    private static StepsProcess start(String name, ProcessBuilder java, Path directory, Workload first)
            throws IOException {
        StepsProcess system = new StepsProcess(name, java, directory);
        try {
            system.turn(first, 1, Duration.ZERO);
            return system;
        } catch (RuntimeException e) {
            try (system) {
                throw e;
            }
        }
    }

    private void measure(Case chosen, StepRounds turns) {
        switch (chosen) {
            case PACED ->
                report(
                        "paced",
                        "one-step",
                        1,
                        turns.paced(pacedRuns),
                        (line, sample, dbos) -> line.put("pacedRatioToDbos", sample.median() / dbos.median()));
            case CONCURRENT ->
                report(
                        "concurrent",
                        "five-steps",
                        StepRounds.CONCURRENT_STEPS,
                        turns.concurrent(Duration.ofSeconds(concurrentSeconds), rounds),
                        this::withRate);
            case SEQUENTIAL -> {
                measure("early", earlySeconds, turns);
                measure("warm", warmSeconds, turns);
            }
        }
    }

    private void measure(String phase, int ageSeconds, StepRounds turns) {
        turns.warmUntil(Duration.ofSeconds(ageSeconds));
        for (Workload workload : StepRounds.SEQUENTIAL) {
            report(
                    phase,
                    workload.label,
                    workload.steps(steps),
                    turns.measure(workload, rounds),
                    (line, sample, dbos) -> line);
        }
    }

    private Json withRate(Json line, StepRounds.Sample sample, StepRounds.Sample dbos) {
        double ratio = sample.rate() / dbos.rate();
        terminal.say(
                String.format(Locale.ROOT, "%20s%.0f workflows a second (%.2f of DBOS)", "", sample.rate(), ratio));
        return line.put("callers", StepRounds.CALLERS)
                .put("workflowsPerSecond", sample.rate())
                .put("rateRatioToDbos", ratio);
    }

    /** The figures that only one case has. */
    private interface Figures {
        Json add(Json line, StepRounds.Sample sample, StepRounds.Sample dbos);
    }

    private void report(String phase, String work, int length, Map<String, StepRounds.Sample> samples, Figures more) {
        terminal.say(String.format(Locale.ROOT, "%s, %s, at a load of %.1f", phase, work, Load.average()));
        StepRounds.Sample dbos = Objects.requireNonNull(samples.get(DBOS));
        samples.forEach((system, sample) -> {
            double ratio = sample.median() / dbos.median();
            double p99Ratio = sample.p99() / dbos.p99();
            terminal.say(String.format(
                    Locale.ROOT,
                    "  %-17s median %8.2f ms (%.2f of DBOS), p99 %8.2f ms (%.2f), runs: %d",
                    system,
                    sample.median(),
                    ratio,
                    sample.p99(),
                    p99Ratio,
                    sample.runs()));
            Json line = Json.object()
                    .put("benchmark", "steps")
                    .put("phase", phase)
                    .put("work", work)
                    .put("steps", length)
                    .put("system", system)
                    .put("medianMillis", sample.median())
                    .put("p99Millis", sample.p99())
                    .put("ratioToDbos", ratio)
                    .put("p99RatioToDbos", p99Ratio)
                    .put("runs", sample.runs())
                    .put("ageSeconds", sample.age().toSeconds())
                    .put("othersCores", sample.othersCores())
                    .put("load", Load.average());
            run.print(terminal, more.add(line, sample, dbos));
        });
    }
}
