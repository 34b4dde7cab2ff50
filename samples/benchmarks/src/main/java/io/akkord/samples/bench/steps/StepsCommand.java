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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The comparison of durable steps with DBOS, as a command. */
@Command(
        name = "steps",
        description = {
            "Compares the latency of durable steps with DBOS.",
            "Akkord runs on LevelDB and on PostgreSQL, alternating with DBOS on the same PostgreSQL server. The cases"
                    + " are a named graph with one step (a task with a side effect) and a workflow with many"
                    + " sequential steps.",
            "Each system runs in its own JVM, and Maven downloads DBOS. The benchmark takes about ten" + " minutes."
        })
public final class StepsCommand implements Callable<Integer> {

    private static final String DBOS = "dbos";

    private final Terminal terminal;

    @Option(names = "--steps", description = "Sets the number of steps in each workflow. Default: ${DEFAULT-VALUE}.")
    private int steps = 1000;

    @Option(
            names = "--rounds",
            description = "Sets the number of rounds in each measurement. A round runs either single-step graphs for"
                    + " one second, or one multi-step workflow. Default: ${DEFAULT-VALUE}.")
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
                    + " samples/benchmarks/peers in this checkout.")
    private Path peers = Path.of(System.getenv().getOrDefault("AKKORD_LAUNCHER", "akkord"))
            .resolveSibling("samples/benchmarks/peers");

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
        if (url != null && !PostgresAccess.isWellFormed(url)) {
            throw new SettingsException("--postgresql needs a URL such as jdbc:postgresql://127.0.0.1:5432/akkord");
        }
        Path peer = peers.resolve("steps").resolve("DbosSteps.java");
        if (!Files.isRegularFile(peer)) {
            throw new SettingsException(
                    "there is no " + peer + "; give --peers the folder samples/benchmarks/peers of a checkout");
        }
        Path directory = run.directory("steps").path().toAbsolutePath();
        terminal.say("steps  one effect, and " + steps + " in a row, in turn with DBOS   files: " + directory);
        String dbos = new JavaPeer(peer).compile(directory.resolve("classes"));
        if (url != null) {
            String password = System.getenv().getOrDefault("AKKORD_POSTGRESQL_PASSWORD", "");
            compare(new StepsDatabase(url, user, password), dbos, directory);
        } else {
            try (PostgresServer server = PostgresServer.start()) {
                PostgresAccess access = server.access();
                compare(new StepsDatabase(access.url(), access.user(), access.password()), dbos, directory);
            }
        }
        return ExitCode.OK;
    }

    private void compare(StepsDatabase database, String dbosClasses, Path directory) throws IOException, SQLException {
        try (database) {
            Path settings = Files.writeString(directory.resolve("postgresql.conf"), StepsDatabase.SETTINGS);
            String ours = System.getProperty("java.class.path");
            String main = AkkordSteps.class.getName();
            try (StepsProcess dbos = start(DBOS, java(database, "-cp", dbosClasses, "DbosSteps"), directory);
                    StepsProcess levelDb = start("akkord-leveldb", java(database, "-cp", ours, main), directory);
                    StepsProcess postgres = start(
                            "akkord-postgresql",
                            java(database, "-Dconfig.file=" + settings, "-cp", ours, main),
                            directory)) {
                StepRounds turns = new StepRounds(List.of(dbos, levelDb, postgres), steps);
                measure("early", earlySeconds, turns);
                measure("warm", warmSeconds, turns);
            }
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
    private static StepsProcess start(String name, ProcessBuilder java, Path directory) throws IOException {
        StepsProcess system = new StepsProcess(name, java, directory);
        try {
            system.turn(Workload.ONE_EFFECT, 1, Duration.ZERO);
            return system;
        } catch (RuntimeException e) {
            try (system) {
                throw e;
            }
        }
    }

    private void measure(String phase, int ageSeconds, StepRounds turns) {
        turns.warmUntil(Duration.ofSeconds(ageSeconds));
        for (Workload workload : Workload.values()) {
            Map<String, StepRounds.Sample> samples = turns.measure(workload, rounds);
            terminal.say(
                    String.format(Locale.ROOT, "%s, %s, at a load of %.1f", phase, workload.label, Load.average()));
            samples.forEach((system, sample) -> {
                Json line = Json.object()
                        .put("benchmark", "steps")
                        .put("phase", phase)
                        .put("work", workload.label)
                        .put("steps", workload.steps(steps));
                report(line, system, sample, Objects.requireNonNull(samples.get(DBOS)));
            });
        }
    }

    private void report(Json line, String system, StepRounds.Sample sample, StepRounds.Sample dbos) {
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
        run.print(
                terminal,
                line.put("system", system)
                        .put("medianMillis", sample.median())
                        .put("p99Millis", sample.p99())
                        .put("ratioToDbos", ratio)
                        .put("p99RatioToDbos", p99Ratio)
                        .put("runs", sample.runs())
                        .put("ageSeconds", sample.age().toSeconds())
                        .put("othersCores", sample.othersCores())
                        .put("load", Load.average()));
    }
}
