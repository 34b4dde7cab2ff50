package io.akkord;

import io.akkord.actors.link.CborMessageCodec;
import io.akkord.api.Disturbance;
import io.akkord.api.Experimental;
import io.akkord.api.SweepReport;
import io.akkord.api.internal.Surroundings;
import io.akkord.execution.inline.InlineCodecs;
import io.akkord.execution.instance.NamedInstances;
import io.akkord.execution.operation.ProgramClasses;
import io.akkord.execution.sweep.RunPool;
import io.akkord.execution.sweep.Subject;
import io.akkord.execution.sweep.SweepCase;
import io.akkord.execution.sweep.Sweeper;
import io.akkord.persistence.schema.StoredEventCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tests a program by disturbing it at every point. A sweep runs the program once in a {@link TestSession} and counts its points:
 * each commit, each access to a store, a file or a sink, and each begin and end of a task. It then runs the program again for each
 * point and each {@link Disturbance}, and for a sample of pairs.
 *
 * <pre>{@code
 * Sweep.of(
 *         HashSet<String>::new,
 *         (session, charges) -> session.compute(
 *                 "order-1", Task.call(() -> charges.add(EffectToken.current().text())).effect()),
 *         (session, charges) -> {
 *             if (charges.size() > 1) throw new AssertionError("charged twice: " + charges);
 *         })
 *     .verify();
 * }</pre>
 *
 * <p>Besides passing the check, every run must end, keep its recorded outcomes and give no effect two tokens. The program may throw
 * an exception after a cancellation, a deploy, a second run, a timeout, or trouble with its own files and services. Any other
 * exception is a violation, as is every {@link AssertionError}. A sweep is immutable.
 *
 * @param <W> the fake of the outside world
 */
@Experimental
public final class Sweep<W> {
    /**
     * Code that a sweep runs as a client of its cluster.
     *
     * @param <W> the fake of the outside world
     */
    @FunctionalInterface
    public interface Program<W> {
        /** Runs with a session that the sweep opens and closes. */
        void run(TestSession session, W world) throws Exception;
    }

    private static final InlineCodecs CODECS = new InlineCodecs(StoredEventCodec.INSTANCE, CborMessageCodec.ALL);

    private final Callable<W> worlds;
    private final Map<Subject.Part, Program<W>> parts = new EnumMap<>(Subject.Part.class);
    private final Set<Disturbance> excluded = EnumSet.noneOf(Disturbance.class);
    private long seed = 1;
    private int workers = 2;
    private int maxRuns = 1000;
    private int parallelism = 1;
    private Optional<SweepCase> only = Optional.empty();

    private Sweep(Callable<W> worlds) {
        this.worlds = worlds;
    }

    /**
     * Creates a sweep with two workers, the seed 1 and at most 1,000 runs.
     *
     * @param world creates a fresh fake for each run. The fake survives crashes, and is closed after the run if it is {@link
     *     AutoCloseable}. It is {@linkplain TestSession#withInstance registered} with the mutable objects in its fields, so
     *     tasks can capture them and call their methods.
     * @param program starts again from its first line after a crash of everything, so it should name its graphs
     * @param check runs undisturbed after the program and its graphs have ended, and throws if the world is in a wrong state
     */
    public static <W> Sweep<W> of(Callable<W> world, Program<W> program, Program<W> check) {
        return new Sweep<>(Objects.requireNonNull(world, "world"))
                .with(Subject.Part.PROGRAM, program)
                .with(Subject.Part.CHECK, check);
    }

    private Sweep<W> with(Subject.Part part, Program<W> code) {
        return changed(copy -> copy.parts.put(part, Objects.requireNonNull(code)));
    }

    private Sweep<W> changed(Consumer<Sweep<W>> change) {
        Sweep<W> copy = new Sweep<>(worlds);
        copy.parts.putAll(parts);
        copy.excluded.addAll(excluded);
        copy.seed = seed;
        copy.workers = workers;
        copy.maxRuns = maxRuns;
        copy.parallelism = parallelism;
        copy.only = only;
        change.accept(copy);
        return copy;
    }

    /** Enables {@link Disturbance#DEPLOY}. The next version starts before the new workers do, so it can first change what tasks do. */
    public Sweep<W> withDeploy(Program<W> nextVersion) {
        return with(Subject.Part.NEXT_VERSION, nextVersion);
    }

    /** Enables {@link Disturbance#READER}. The reader throws if it sees a state that nobody may see. */
    public Sweep<W> withReader(Program<W> reader) {
        return with(Subject.Part.READER, reader);
    }

    /** Leaves out disturbances that the program need not survive. */
    public Sweep<W> without(Disturbance... disturbances) {
        return changed(copy -> copy.excluded.addAll(List.of(disturbances)));
    }

    /** Sets the seed, which decides the order of concurrent work and the samples. */
    public Sweep<W> withSeed(long other) {
        return changed(copy -> copy.seed = other);
    }

    /** Sets the number of workers, which have four slots each. */
    public Sweep<W> withWorkers(int count) {
        return changed(copy -> copy.workers = atLeast(1, count, "workers"));
    }

    /** Limits the number of runs. If there are more points and disturbances than that, the sweep tries a sample of them. */
    public Sweep<W> withMaxRuns(int count) {
        return changed(copy -> copy.maxRuns = atLeast(2, count, "runs"));
    }

    /**
     * Carries out this many runs at a time, instead of one. The report stays the same, provided that the runs share nothing
     * outside their worlds, such as static fields or files.
     */
    public Sweep<W> withParallelism(int count) {
        return changed(copy -> copy.parallelism = atLeast(1, count, "parallel runs"));
    }

    private static int atLeast(int least, int count, String what) {
        if (count < least) {
            throw new IllegalArgumentException("the number of " + what + " is " + count + "; give at least " + least);
        }
        return count;
    }

    /**
     * Restricts the sweep to one run, for debugging.
     *
     * @param replay the text from a report, such as {@code "seed 1, WORKER_CRASH at 12"}
     */
    public Sweep<W> only(String replay) {
        return changed(copy -> copy.only = Optional.of(SweepCase.parse(replay)));
    }

    /** Runs the sweep and returns what it has found. */
    public SweepReport run() {
        Set<Disturbance> enabled = EnumSet.allOf(Disturbance.class);
        enabled.removeIf(each -> excluded.contains(each)
                || (each == Disturbance.DEPLOY && !parts.containsKey(Subject.Part.NEXT_VERSION))
                || (each == Disturbance.READER && !parts.containsKey(Subject.Part.READER)));
        Sweeper sweeper = new Sweeper(new RunPool(
                Stream.generate(this::newRunner)
                        .limit(Math.min(parallelism, maxRuns))
                        .toList(),
                CODECS,
                workers));
        return only.map(sweeper::repeat).orElseGet(() -> sweeper.sweep(seed, enabled, maxRuns));
    }

    private RunPool.Runner newRunner() {
        NamedInstances instances = new NamedInstances();
        return new RunPool.Runner(
                () -> new SweptWorld<>(worlds, parts, instances), ProgramClasses.ofThisThread(instances));
    }

    /**
     * Runs the sweep as a test.
     *
     * @throws AssertionError with the report as its message, if any run went wrong
     */
    public SweepReport verify() {
        SweepReport report = run();
        if (!report.violations().isEmpty()) {
            throw new AssertionError(
                    report.toString(), report.violations().getFirst().cause().orElse(null));
        }
        return report;
    }

    /**
     * Makes a request to a fake service a point, at which the service can be unavailable or its answer can be lost. Outside a sweep
     * this method only runs the request.
     *
     * @param service its name in reports, such as "the bank"
     * @throws UncheckedIOException before the request during an outage, and after it if the answer is lost
     */
    public static <T> T request(String service, Supplier<T> request) {
        try {
            return Surroundings.write(service, () -> "calling " + service, request::get);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }
}
