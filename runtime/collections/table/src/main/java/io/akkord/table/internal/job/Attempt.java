package io.akkord.table.internal.job;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.internal.Recorded;
import io.akkord.table.internal.job.NamedGraphs.State;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.query.Runner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One attempt of a job, whose graphs are {@code NAME} and those that begin with {@code NAME.}.
 *
 * <p>The first attempt has the name of the job. The note {@code NAME.next} leads to the following one, whose name has a random
 * part. A job whose first note has expired thus starts afresh, and never meets the remains of its former attempts.
 *
 * <p>A run is a series of attempts of which at most one commits. Only {@code rerunIfChanged} begins a further run.
 */
final class Attempt implements Runner.Observer {
    static final String BEGIN = "folder";
    private static final String NEXT = ".next";
    private static final String FAILED = ".failed";
    private static final String RETRY = ".try-";
    private static final String RERUN = ".run-";
    private static final String PUBLISHED = "published.";
    private static final int RANDOM_CHARACTERS = 6;

    /** Thrown instead of repeating the outcome of a graph that failed or was cancelled before this call. */
    static final class Over extends AkkordException {
        private static final long serialVersionUID = 1L;

        Over(String graph) {
            super("the graph " + graph + " has failed or was cancelled; run the job again");
        }
    }

    private final Runner job;
    private final Predicate<String> isOwn;
    private final NamedGraphs graphs;
    private final String suffix;
    private final List<Attempt> before;
    private final List<Inputs> inputs = new ArrayList<>();
    private boolean isResumed;

    private Attempt(Runner job, Predicate<String> isOwn, String suffix, List<Attempt> before) {
        this.isOwn = isOwn;
        this.job = job;
        this.graphs = new NamedGraphs(job.session());
        this.suffix = suffix;
        this.before = before;
    }

    /** Returns the attempt that a call continues or begins. */
    static Attempt latest(Runner job, Predicate<String> isOwn) {
        return new Attempt(job, isOwn, "", List.of()).latest();
    }

    private Attempt latest() {
        if (!isNamed()) {
            return this;
        }
        Attempt last = this;
        for (Optional<String> next = graphs.note(name() + NEXT);
                next.isPresent();
                next = graphs.note(last.name() + NEXT)) {
            last.isResumed = true;
            last = last.followedBy(next.get());
        }
        last.isResumed = Stream.of(last.name() + ".plan", last.name() + "." + BEGIN, last.name())
                .anyMatch(graph -> graphs.state(graph) != State.ABSENT);
        return last;
    }

    private Attempt followedBy(String next) {
        List<Attempt> all = new ArrayList<>(before);
        all.add(this);
        return new Attempt(job, isOwn, next, all);
    }

    Attempt retry() {
        return next(RETRY);
    }

    Attempt rerun() {
        return next(RERUN);
    }

    private Attempt next(String kind) {
        if (!isNamed()) {
            return this;
        }
        isResumed = true;
        String random = Recorded.name("").substring(0, RANDOM_CHARACTERS);
        return followedBy(graphs.note(name() + NEXT, kind + (before.size() + 2) + "-" + random))
                .latest();
    }

    boolean isNamed() {
        return job.name().isPresent();
    }

    String name() {
        return job.name().orElseThrow() + suffix;
    }

    /** Whether an earlier call has begun this attempt. */
    boolean isResumed() {
        return isResumed;
    }

    /** Returns the earlier attempts of the same run, oldest first. */
    List<Attempt> earlier() {
        int first = before.size();
        for (Attempt each = this; each.suffix.startsWith(RETRY); each = before.get(first)) {
            first--;
        }
        return before.subList(first, before.size());
    }

    Runner runner() {
        return isNamed() ? job.named(Optional.of(name())).observedBy(this) : job;
    }

    /** The state of the graph that commits, or that computes the result. */
    State state() {
        State own = graphs.state(name());
        return own == State.ABSENT ? graphs.state(PUBLISHED + name()) : own;
    }

    /** Deletes the rows that a stream has stored, which would otherwise pile up with each run. */
    void deleteRows() {
        if (graphs.state(PUBLISHED + name()) != State.ABSENT) {
            job.session().delete(GraphId.of(PUBLISHED + name()));
        }
    }

    /** Notes a failure, because one in the calling program leaves no failed graph. */
    void noteFailure() {
        graphs.note(name() + FAILED, "");
    }

    boolean hasNotedFailure() {
        return graphs.note(name() + FAILED).isPresent();
    }

    /** Returns what the queries that were planned in this call read. */
    List<Inputs> inputs() {
        return inputs;
    }

    @Override
    public void starting(String graph) {
        if (isResumed && graphs.state(graph) == State.FAILED) {
            throw new Over(graph);
        }
    }

    @Override
    public String noted(String name, String text) {
        return graphs.note(name, text);
    }

    @Override
    public Query planning(Runner runner, Supplier<Query> recorded, Supplier<Query> fresh) {
        Inputs planned = new Inputs(runner, isOwn, fresh);
        inputs.add(planned);
        Query query = recorded.get();
        planned.setPlan(query);
        return query;
    }

    @Override
    public List<String> formerNames() {
        return before.stream().map(Attempt::name).toList();
    }
}
