package io.akkord.table.internal.query;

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
 * @param ordersAllRows whether the rows of joins, groupings and set operations are sorted, so that all queries agree
 * @param observer present within an attempt of a named job
 */
public record Runner(
        Session session,
        long partitionBytes,
        long resultBytes,
        Notices notices,
        RejectTables rejects,
        QueryLabels labels,
        SqlContext context,
        Optional<String> name,
        boolean rerunsIfChanged,
        boolean ordersAllRows,
        Optional<Observer> observer) {
    /** Leaves room for the steps. */
    public static final int LONGEST_NAME = 80;

    /** Follows the named graphs of one attempt of a job. */
    public interface Observer {
        /** Is called before a graph is submitted. */
        default void starting(String graph) {}

        /** Stores a text under a name, or returns the one that is stored there. */
        default String noted(String name, String text) {
            return text;
        }

        /**
         * @param recorded gives the plan that is stored under the runner's name
         * @param fresh plans the same query over the present contents of the sources
         */
        default Query planning(Runner runner, Supplier<Query> recorded, Supplier<Query> fresh) {
            return recorded.get();
        }

        /** Returns the names of the job's earlier attempts. */
        default List<String> formerNames() {
            return List.of();
        }
    }

    public Runner named(Optional<String> other) {
        return with(other, rerunsIfChanged, Optional.empty());
    }

    public Runner rerunningIfChanged() {
        return with(name, true, observer);
    }

    public Runner observedBy(Observer other) {
        return with(name, rerunsIfChanged, Optional.of(other));
    }

    private Runner with(Optional<String> graph, boolean reruns, Optional<Observer> other) {
        return new Runner(
                session,
                partitionBytes,
                resultBytes,
                notices,
                rejects,
                labels,
                context,
                graph,
                reruns,
                ordersAllRows,
                other);
    }

    public Runner sized(long partition, long result) {
        return new Runner(
                session,
                partition,
                result,
                notices,
                rejects,
                labels,
                context,
                name,
                rerunsIfChanged,
                ordersAllRows,
                observer);
    }

    public Runner telling(Notices other) {
        return new Runner(
                session,
                partitionBytes,
                resultBytes,
                other,
                rejects,
                labels,
                context,
                name,
                rerunsIfChanged,
                ordersAllRows,
                observer);
    }

    public Runner in(SqlContext other) {
        return new Runner(
                session,
                partitionBytes,
                resultBytes,
                notices,
                rejects,
                labels,
                other,
                name,
                rerunsIfChanged,
                ordersAllRows,
                observer);
    }

    public Runner orderingAllRows() {
        return new Runner(
                session,
                partitionBytes,
                resultBytes,
                notices,
                rejects,
                labels,
                context,
                name,
                rerunsIfChanged,
                true,
                observer);
    }

    /** For a statement, whose graphs are labelled apart from those of others. */
    public Runner forStatement() {
        return new Runner(
                session,
                partitionBytes,
                resultBytes,
                notices,
                rejects,
                new QueryLabels(),
                context,
                name,
                rerunsIfChanged,
                ordersAllRows,
                observer);
    }

    /** For a further graph of the same action. */
    public Runner step(String step) {
        return with(name.map(first -> first + "." + step), rerunsIfChanged, observer);
    }

    /** For questions that are no action. */
    public Runner unnamed() {
        return named(Optional.empty());
    }

    public Query plan(Relation relation) {
        return plan(relation, true);
    }

    private Query plan(Relation relation, boolean adapts) {
        Supplier<Query> recorded = () -> new Planning(this, adapts).of(relation);
        Query query = observer.isEmpty()
                ? recorded.get()
                : observer.get().planning(this, recorded, () -> new Planning(unnamed(), adapts).of(relation));
        notices.planned(query);
        return query;
    }

    Query planAsWritten(Relation relation, boolean adapts) {
        Definitions definitions = new Definitions(context.applyTo(relation), ordersAllRows);
        if (observer.isPresent() && !definitions.seeds().isEmpty()) {
            Seed.agree(
                    definitions.seeds(),
                    text -> observer.get().noted(step("seeds").name().orElseThrow(), text));
        }
        return reported(
                labels.planning(relation),
                () -> Query.plan(
                        session, definitions, partitionBytes, step("plan").starting(), adapts));
    }

    /** Returns the name for a graph that is about to be submitted. */
    Optional<String> starting() {
        name.ifPresent(graph -> observer.ifPresent(each -> each.starting(graph)));
        return name;
    }

    /**
     * Plans an action that reads rows, and reports those that it will skip.
     *
     * @param adapts false if the caller takes the tasks of the partitions
     */
    public Query planReading(Relation relation, boolean adapts) {
        Query query = plan(relation, adapts);
        Reading.claim(query, !adapts);
        skippedBy(query).forEach(source -> source.reports().forEach(notices::warn));
        return query;
    }

    public List<SkippedRows> skippedBy(Query query) {
        return reported(labels.step("check"), () -> rejects.count(this, query));
    }

    public <T> T compute(Task<T> task) {
        return compute(labels.running(), task);
    }

    public <T> T compute(QueryLabel label, Task<T> task) {
        return reported(label, () -> await(task));
    }

    <T> T await(Task<T> task) {
        Optional<String> graph = starting();
        return graph.isPresent() ? session.compute(graph.get(), task) : session.compute(task);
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
