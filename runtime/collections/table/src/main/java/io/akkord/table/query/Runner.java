package io.akkord.table.query;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.QueryLabel;
import io.akkord.table.schema.TableException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Plans and runs the graphs of an action, and says what went wrong in them.
 *
 * @param name of the action's graph; its other graphs get names that begin with it
 */
public record Runner(
        Session session,
        long partitionBytes,
        long resultBytes,
        Notices notices,
        RejectTables rejects,
        QueryLabels labels,
        SqlContext context,
        Optional<String> name) {
    /** Leaves room for the steps. */
    public static final int LONGEST_NAME = 80;

    public Runner named(Optional<String> other) {
        return new Runner(session, partitionBytes, resultBytes, notices, rejects, labels, context, other);
    }

    public Runner sized(long partition, long result) {
        return new Runner(session, partition, result, notices, rejects, labels, context, name);
    }

    public Runner telling(Notices other) {
        return new Runner(session, partitionBytes, resultBytes, other, rejects, labels, context, name);
    }

    public Runner in(SqlContext other) {
        return new Runner(session, partitionBytes, resultBytes, notices, rejects, labels, other, name);
    }

    /** For a statement, whose graphs are labelled apart from those of others. */
    public Runner forStatement() {
        return new Runner(session, partitionBytes, resultBytes, notices, rejects, new QueryLabels(), context, name);
    }

    /** For a further graph of the same action. */
    public Runner step(String step) {
        return named(name.map(first -> first + "." + step));
    }

    /** For questions that are no action. */
    public Runner unnamed() {
        return named(Optional.empty());
    }

    public Query plan(Relation relation) {
        return plan(relation, true);
    }

    private Query plan(Relation relation, boolean adapts) {
        Query query = reported(
                labels.planning(relation),
                () -> Query.plan(
                        session,
                        context.applyTo(relation),
                        partitionBytes,
                        step("plan").name(),
                        adapts));
        notices.planned(query);
        return query;
    }

    /** Plans an action that reads rows, and reports those that it will skip. */
    public Query planReading(Relation relation, boolean adapts) {
        Query query = plan(relation, adapts);
        skippedBy(query).forEach(source -> source.reports().forEach(notices::warn));
        return query;
    }

    public List<SkippedRows> skippedBy(Query query) {
        return reported(
                labels.step("check"),
                () -> rejects.count(session, query, step("rejects").name()));
    }

    public <T> T compute(Task<T> task) {
        return compute(labels.running(), task);
    }

    public <T> T compute(QueryLabel label, Task<T> task) {
        return reported(label, () -> name.isPresent() ? session.compute(name.get(), task) : session.compute(task));
    }

    private static <T> T reported(QueryLabel label, Supplier<T> work) {
        return reported(() -> label.during(work));
    }

    public static <T> T reported(Supplier<T> work) {
        try {
            return work.get();
        } catch (TaskFailedException failed) {
            Throwable cause = failed;
            while ((cause instanceof TaskFailedException || cause instanceof UncheckedIOException)
                    && cause.getCause() != null) {
                cause = cause.getCause();
            }
            Throwable deeper = cause instanceof TableException ? cause.getCause() : null;
            throw new TableException(QueryErrors.of(cause), deeper == null ? cause : deeper);
        }
    }
}
