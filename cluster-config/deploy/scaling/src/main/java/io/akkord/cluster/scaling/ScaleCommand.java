package io.akkord.cluster.scaling;

import com.typesafe.config.Config;
import io.akkord.api.AkkordException;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;
import io.akkord.cluster.cli.command.DurationConverter;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.cluster.settings.Units;
import io.akkord.core.scaling.DesiredWorkers;
import io.akkord.core.scaling.ScalingRules;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * What all kinds of {@code akkord scale} have in common. A kind extends it, with picocli's {@code @Command} and options of its
 * own, and is named in {@code META-INF/services} as a {@link CommandContribution}.
 */
@Command(sortOptions = false)
public abstract class ScaleCommand implements CommandContribution, Callable<Integer> {
    static final String GROUP = "scale";

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(365);

    @Option(
            names = "--max",
            required = true,
            paramLabel = "N",
            description = "Sets the maximum number of workers, including workers that are starting or leaving. With 0,"
                    + " the command drains every worker once it is idle and then exits.")
    private int maximum;

    @Option(
            names = "--min",
            paramLabel = "N",
            description = "Sets the number of workers that keep running when there is no work. Default: 0.")
    private int minimum;

    @Option(
            names = "--target",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Starts enough workers to finish the expected work within this time. Default: 30s.")
    private Duration target = DesiredWorkers.USUAL_TARGET;

    @Option(
            names = "--idle",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Drains a worker after it has not been needed for this long. Default: 30s.")
    private Duration idle = Duration.ofSeconds(30);

    @Option(
            names = "--start-timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "Stops a worker that has been running for this long without joining the cluster. Default: 5m.")
    private Duration startTimeout = Duration.ofMinutes(5);

    @Option(
            names = "--pool",
            paramLabel = "NAME",
            description = "Names the pool of workers that this scaler manages. Only one scaler of a pool is active at"
                    + " a time. Default: the name of the subcommand, such as local.")
    @SuppressWarnings("this-escape")
    private String pool = name();

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    /**
     * Makes the scaler, before the cluster is asked anything.
     *
     * @throws SettingsException if an option of the kind is wrong
     */
    protected abstract Scaler scaler(Pool pool) throws IOException;

    /** How many workers may be on their way at a time; all, unless they start on the same processors. */
    protected int together() {
        return Integer.MAX_VALUE;
    }

    @Override
    public final String group() {
        return GROUP;
    }

    @Override
    public final Object command(CommandContext context) {
        return this;
    }

    @Override
    public Integer call() {
        Pool pool = pool();
        Scaler scaler = open(pool);
        try (ClusterAccess access = ClusterClient.connect(pool.config(), pool.coordinators())) {
            ScalingLog log = new ScalingLog(Terminal.system(), cluster.json());
            Runtime.getRuntime().addShutdownHook(new Thread(log::announceEnd, "akkord-scaler-end"));
            new ScalingLoop(pool, new PoolSurvey(access.admin(), scaler, target), access, log).run();
            return ExitCode.OK;
        }
    }

    /** A platform that does not answer at the start is most likely not there. */
    private Scaler open(Pool pool) {
        try {
            Scaler scaler = scaler(pool);
            scaler.instances();
            return scaler;
        } catch (IOException e) {
            throw new AkkordException(ScalingLog.reason(e), e);
        }
    }

    /** @throws SettingsException if an option is wrong */
    protected final Pool pool() {
        if (minimum < 0 || maximum < minimum) {
            throw new SettingsException("--min is " + minimum + " and --max is " + maximum
                    + "; give a minimum of 0 or more, and a maximum that is not below it");
        }
        if (!pool.matches("[a-z][a-z0-9-]{0,39}")) {
            throw new SettingsException(
                    "--pool is \"" + pool + "\"; give 1 to 40 lower-case letters, digits and dashes, a letter first");
        }
        requireTime("--target", target);
        requireTime("--idle", idle);
        requireTime("--start-timeout", startTimeout);
        Config config = cluster.config();
        List<HostPort> coordinators = cluster.addresses().isEmpty()
                ? SettingsReader.cluster(ConfigLayers.forProfile(config, "client"))
                : cluster.addresses();
        return new Pool(pool, coordinators, config, new ScalingRules(minimum, maximum, together(), idle, startTimeout));
    }

    private static void requireTime(String option, Duration time) {
        if (time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0) {
            throw new SettingsException(option + " is " + Units.show(time) + "; give " + Units.show(SHORTEST) + " to "
                    + Units.show(LONGEST));
        }
    }
}
