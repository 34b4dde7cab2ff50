package io.akkord.samples.sensors;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.postgres.Mosquitto;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The drill of sensors as a command. */
@Command(
        name = "sensors",
        description = {
            "Checks that a stream carries each reading from MQTT to PostgreSQL and Delta Lake exactly once.",
            "Some devices upload late, have wrong clocks or send bad records, while nodes are killed and new code is"
                    + " deployed. DuckDB computes what the tables and the dead letters must hold. The command needs the"
                    + " broker Mosquitto on the path, and a JDK."
        })
public final class SensorsCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(
            names = "--devices",
            description =
                    "Sets the number of devices, each of which measures once a second. Default: ${DEFAULT-VALUE}.")
    private int devices = 1_000;

    @Option(
            names = "--kills",
            description = "Sets the number of kills. Successive kills hit all nodes at once, a worker and the"
                    + " coordinator, in rotation. Default: ${DEFAULT-VALUE}.")
    private int kills = 3;

    @Option(
            names = "--deploys",
            description = "Sets how often a changed program replaces the running one. Default: ${DEFAULT-VALUE}.")
    private int deploys = 2;

    @Mixin
    private RunOptions run = new RunOptions();

    public SensorsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--devices", devices, 10);
        Options.requireAtLeast("--kills", kills, 0);
        Options.requireAtLeast("--deploys", deploys, 0);
        Mosquitto.requireInstalled();
        RunDirectory directory = run.directory("sensors");
        terminal.say("sensors  " + devices + " devices   directory: " + directory.path());
        SensorsDrill.Outcome outcome;
        try (Mosquitto broker = Mosquitto.start(directory.path(), "max_queued_messages 0");
                PostgresServer database = PostgresServer.startWithoutSync()) {
            outcome = new SensorsDrill(directory.path(), broker, database.access(), terminal::say)
                    .run(devices, kills, deploys);
        }
        Oracle.Verdict verdict = outcome.verdict();
        terminal.say(String.format(
                Locale.ROOT,
                "%,d readings: %,d lost, %,d wrong, %,d duplicates removed; %,d bad records, %,d without a dead letter",
                outcome.sent().readings().size(),
                verdict.lost(),
                verdict.wrong(),
                outcome.duplicates(),
                verdict.bad(),
                verdict.badWithoutDeadLetter()));
        run.print(terminal, json(outcome), directory);
        return verdict.isRight() ? ExitCode.OK : ExitCode.FAILED;
    }

    private Json json(SensorsDrill.Outcome outcome) {
        Oracle.Verdict verdict = outcome.verdict();
        return Json.object()
                .put("sample", "sensors")
                .put("devices", devices)
                .put("kills", kills)
                .put("deploys", deploys)
                .put("readings", outcome.sent().readings().size())
                .put("lost", verdict.lost())
                .put("wrong", verdict.wrong())
                .put("bad", verdict.bad())
                .put("deadLetters", outcome.deadLetters())
                .put("badWithoutDeadLetter", verdict.badWithoutDeadLetter())
                .put("resentByDevices", outcome.sent().resent())
                .put("redelivered", outcome.redelivered())
                .put("duplicatesRemoved", outcome.duplicates())
                .put("rowsByVersion", verdict.rowsByVersion())
                .put("load", Load.average());
    }
}
