package io.akkord.simulation;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.check.Violation;
import io.akkord.simulation.cluster.Seams;
import io.akkord.simulation.cluster.World;
import io.akkord.simulation.engine.SeededRun;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.engine.VirtualTime;
import io.akkord.simulation.membership.LeaseRun;
import io.akkord.simulation.scenario.FaultSet;
import io.akkord.simulation.scenario.Scenario;
import io.akkord.simulation.sharing.RandomSharing;
import io.akkord.simulation.sharing.SharingRun;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Random graphs on random clusters, each drawn from a seed together with what goes wrong. Everything follows from the
 * seed, so a failing one fails again.
 */
public final class Soak {

    /**
     * What came of one seed.
     *
     * @param hash of everything that happened, in order
     * @param steps steps of the virtual clock
     * @param violation what did not hold; empty if everything did
     * @param details what the cluster was like then; empty if everything held
     * @param events facts in the journal, in order
     */
    public record Schedule(
            long seed, long hash, long steps, Optional<Violation> violation, String details, List<GraphEvent> events) {}

    private final BiFunction<Long, World.Options, SeededRun> runs;
    private final LongFunction<String> commands;
    private final World.Options options;

    public Soak(FaultSet faults) {
        this(faults, World.Options.ORDINARY);
    }

    Soak(FaultSet faults, World.Options options) {
        this(
                (seed, given) -> new FaultyRun(Scenario.of(seed, faults), given),
                seed -> "akkord simulate soak --seed " + seed + (faults == FaultSet.ALL ? "" : " --faults " + faults),
                options);
    }

    private Soak(
            BiFunction<Long, World.Options, SeededRun> runs, LongFunction<String> commands, World.Options options) {
        this.runs = runs;
        this.commands = commands;
        this.options = options;
    }

    /** Returns a soak in which many graphs compete for each cluster. */
    public static Soak sharing() {
        return new Soak(
                (seed, given) -> new SharingRun(RandomSharing.of(seed), given),
                seed -> "akkord simulate sharing --seed " + seed,
                World.Options.ORDINARY);
    }

    /** Returns a soak of the coordinators' leases under partial failures. */
    public static Soak leases() {
        return new Soak(
                (seed, given) -> new LeaseRun(seed, given.listener()),
                seed -> "akkord simulate leases --seed " + seed,
                World.Options.ORDINARY);
    }

    /** With a bug planted; the seams are of one run. */
    public Soak withSeams(Seams seams) {
        return new Soak(runs, commands, options.withSeams(seams));
    }

    /** Tells each step to a listener, in words. */
    public Soak listenedToBy(@Nullable Consumer<String> listener) {
        return new Soak(runs, commands, options.withListener(listener));
    }

    /** Runs one seed to its end or to the first violation. */
    public Schedule run(long seed) {
        SeededRun run = runs.apply(seed, options);
        VirtualTime time = run.time();
        try {
            run.run();
            return new Schedule(seed, time.hash(), time.steps(), Optional.empty(), "", run.events());
        } catch (Violation violation) {
            String details = "at " + time.now() / SimRandom.MICRO + " us" + run.describe() + stack(violation);
            return new Schedule(seed, time.hash(), time.steps(), Optional.of(violation), details, run.events());
        }
    }

    /** Where the core threw something; what the checks themselves throw says it all. */
    private static String stack(Violation violation) {
        StringWriter text = new StringWriter();
        if (violation.getCause() != null) {
            violation.getCause().printStackTrace(new PrintWriter(text.append("\n"), true));
        }
        return text.toString();
    }

    /** The command that runs a seed again. */
    public String commandFor(long seed) {
        return commands.apply(seed);
    }
}
