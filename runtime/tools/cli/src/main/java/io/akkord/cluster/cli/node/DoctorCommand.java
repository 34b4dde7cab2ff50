package io.akkord.cluster.cli.node;

import io.akkord.api.SettingsException;
import io.akkord.api.internal.Redaction;
import io.akkord.cluster.check.Check;
import io.akkord.cluster.check.CoordinatorProbe;
import io.akkord.cluster.check.Finding;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.DurationConverter;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.node.Doctor;
import io.akkord.cluster.settings.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Says whether a node would start and get into its cluster, and if not, why. */
@Command(
        name = "doctor",
        description = {
            "Diagnoses why a node cannot start or join a cluster.",
            "The command accepts the options of \"akkord node\" and checks the settings, network,"
                    + " certificates, clock, disks and database.",
            "It prints one line per check. The first check that failed is printed again with a remedy, and"
                    + " determines the exit code."
        })
public final class DoctorCommand implements Callable<Integer> {

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofHours(1);

    private final CommandContext context;

    @Mixin
    private final NodeOptions options = new NodeOptions();

    @Option(
            names = "--timeout",
            converter = DurationConverter.class,
            paramLabel = "TIME",
            description = "Sets how long to wait for each response from a coordinator. Default: 5s.")
    private Duration timeout = CoordinatorProbe.PATIENCE;

    @Option(names = "--json", description = "Prints the output as JSON, with one object per line.")
    private boolean json;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    public DoctorCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (timeout.compareTo(SHORTEST) < 0 || timeout.compareTo(LONGEST) > 0) {
            throw new SettingsException("--timeout is " + Units.show(timeout) + "; allowed: " + Units.show(SHORTEST)
                    + " to " + Units.show(LONGEST));
        }
        List<Finding> findings = new ArrayList<>();
        List<String> arguments = spec.commandLine().getParseResult().expandedArgs();
        Consumer<Finding> report = found -> {
            Finding finding = new Finding(found.check(), found.verdict(), Redaction.arguments(found.text(), arguments));
            findings.add(finding);
            show(finding);
        };
        Doctor.examine(() -> options.asWorkerIfItJoins().config(report), timeout, report);
        Optional<Finding> failure = Finding.firstFailure(findings);
        failure.ifPresent(first -> context.terminal().error(first.text()));
        return failure.map(first -> exitCode(first.check())).orElse(ExitCode.OK);
    }

    private void show(Finding finding) {
        String check = finding.check().word();
        String verdict = finding.verdict().word();
        context.terminal()
                .data(
                        json
                                ? Json.object()
                                        .put("check", check)
                                        .put("verdict", verdict)
                                        .put("message", finding.text())
                                : String.format("%-8s %-19s %s", verdict, check, finding.text()));
    }

    /** That with which the node would end. */
    private static int exitCode(Check check) {
        return switch (check) {
            case SETTINGS, CERTIFICATE, SHARED_CHECKPOINTS -> ExitCode.USAGE;
            case DISCOVERY,
                    NAME,
                    ADDRESS,
                    PORT,
                    SECRET,
                    TLS,
                    AUTHORITY,
                    CERTIFICATE_NAMES,
                    CLUSTER_NAME,
                    JOIN_ADDRESS,
                    WAY_BACK,
                    TRANSFER_PORT -> ExitCode.UNREACHABLE;
            case VERSION -> ExitCode.VERSION_MISMATCH;
            case LISTEN, CLOCK, CHECKPOINTS, JOURNAL, DATABASE, DISK, MEMORY, FILE_DESCRIPTORS -> ExitCode.NO_RESOURCES;
        };
    }
}
