package io.akkord.table.internal.job;

import io.akkord.api.AkkordException;
import io.akkord.api.Task;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes to a {@link Destination} at most once in a run. An attempt first begins its write, and only then asks whether an earlier
 * one has committed. A commit that comes later than that excludes its own, so the answer is recorded and stays valid.
 */
final class Writing<W, R> implements Action<R> {
    private static final String EARLIER = "earlier";

    private record Write<W>(Attempt attempt, W id) {}

    private final NamedGraphs graphs;
    private final Destination<W, R> destination;
    private final BiFunction<Runner, W, R> body;

    /** The writes of the current run that this call knows, oldest first. */
    private final List<Write<W>> writes = new ArrayList<>();

    private @Nullable Write<W> origin;

    Writing(Runner job, Destination<W, R> destination, BiFunction<Runner, W, R> body) {
        this.graphs = new NamedGraphs(job.session());
        this.destination = destination;
        this.body = body;
    }

    @Override
    public R carryOut(Attempt attempt) {
        if (attempt.isNamed()) {
            recallWrites(attempt);
        }
        List<Write<W>> earlier = List.copyOf(writes);
        Write<W> write;
        try {
            write = new Write<>(attempt, step(attempt, Attempt.BEGIN, destination.begin(idsOf(earlier))));
        } catch (TableException | Attempt.Over refused) {
            // The destination may be taken by the job's own output.
            return committedBefore(attempt, earlier).orElseThrow(() -> refused);
        }
        writes.add(write);
        origin = write;
        return committedBefore(attempt, earlier).orElseGet(() -> body.apply(attempt.runner(), write.id()));
    }

    /** A write to another kind of destination cannot have changed this one. */
    private void recallWrites(Attempt attempt) {
        writes.clear();
        boolean hasBegun = false;
        for (Attempt each : attempt.earlier()) {
            requireRemembered(each, hasBegun);
            Optional<Object> id = graphs.result(each.name() + "." + Attempt.BEGIN);
            hasBegun |= id.isPresent();
            id.filter(destination.writeType()::isInstance)
                    .ifPresent(own ->
                            writes.add(new Write<>(each, destination.writeType().cast(own))));
        }
        if (!attempt.earlier().isEmpty()) {
            requireRemembered(attempt, hasBegun);
        }
    }

    /** The graphs of the first attempt expire before the others, and its write may be the one that has committed. */
    private void requireRemembered(Attempt attempt, boolean knowsEarlierWrite) {
        if (!knowsEarlierWrite && graphs.state(attempt.name() + "." + EARLIER) != NamedGraphs.State.ABSENT) {
            throw new TableException(
                    "the first attempt of this job has expired or was deleted, so it is unknown whether it has committed to "
                            + destination.label() + "; check the output, and use a new name to write it again");
        }
    }

    private Optional<R> committedBefore(Attempt attempt, List<Write<W>> earlier) {
        if (earlier.isEmpty()) {
            return Optional.empty();
        }
        List<Commit<R>> commits = step(attempt, EARLIER, commitsOf(earlier));
        for (int i = 0; i < commits.size(); i++) {
            Optional<R> result = commits.get(i).result();
            if (result.isPresent()) {
                origin = earlier.get(i);
                recallPlans(origin);
                return result;
            }
        }
        for (int i = 0; i < commits.size(); i++) {
            if (commits.get(i).isForgotten()) {
                requireNoCommit(earlier.get(i).attempt());
            }
        }
        return Optional.empty();
    }

    private void requireNoCommit(Attempt attempt) {
        if (!attempt.isNamed() || graphs.mayHaveReachedEnd(attempt.name())) {
            throw new TableException("an earlier attempt of this job may have committed to " + destination.label()
                    + ", which has been written too often since then to tell; check the output, and use a new name"
                    + " to write it again");
        }
    }

    /** Repeats the calls of an attempt up to its failure, which refuses another query and reveals the inputs. */
    private void recallPlans(Write<W> write) {
        if (write.attempt().isNamed()) {
            try {
                var _ = body.apply(write.attempt().runner(), write.id());
            } catch (AkkordException failure) {
                if (!Job.isFailure(failure)) {
                    throw failure;
                }
            }
        }
    }

    private Task<List<Commit<R>>> commitsOf(List<Write<W>> some) {
        return Task.gather(idsOf(some).stream().map(destination::commitOf).toList());
    }

    private List<W> idsOf(List<Write<W>> some) {
        return some.stream().map(Write::id).toList();
    }

    private static <T> T step(Attempt attempt, String step, Task<T> task) {
        Runner runner = attempt.runner();
        return runner.step(step).compute(runner.labels().step("prepare"), task);
    }

    private static <T> T ask(Attempt attempt, Task<T> question) {
        Runner runner = attempt.runner();
        return runner.unnamed().compute(runner.labels().step("check"), question);
    }

    @Override
    public boolean writes() {
        return true;
    }

    @Override
    public boolean owns(String location) {
        return destination.owns(location);
    }

    @Override
    public Optional<R> recover(Attempt attempt) {
        try {
            return graphs.result(attempt.name());
        } catch (AkkordException failure) {
            if (!NamedGraphs.isOfPrunedGraph(failure)) {
                throw failure;
            }
            return ask(attempt, destination.commitOf(origin().id())).result();
        }
    }

    @Override
    public Attempt originOf(Attempt attempt) {
        return origin().attempt();
    }

    private Write<W> origin() {
        return Objects.requireNonNull(origin);
    }

    @Override
    public List<String> lostOutput(Attempt attempt, R result) {
        return ask(attempt, destination.isIntact(origin().id(), result))
                ? List.of()
                : List.of("its output " + destination.label() + " was changed or deleted");
    }

    @Override
    public boolean hasCommitted(Attempt attempt) {
        return !writes.isEmpty()
                && ask(attempt, commitsOf(writes)).stream()
                        .anyMatch(commit -> commit.result().isPresent());
    }

    @Override
    public boolean startsAgainAfter(TableException failure, int failures) {
        return destination.startsAgainAfter(failure, failures);
    }
}
