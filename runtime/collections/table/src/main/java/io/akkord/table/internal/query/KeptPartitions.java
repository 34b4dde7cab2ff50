package io.akkord.table.internal.query;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.QueryLabel;
import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.stage.Output;
import io.akkord.table.internal.value.Batch;
import io.akkord.table.internal.value.Extent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Results that a graph has made durable, for later graphs to read. */
public record KeptPartitions<R>(Runner runner, GraphId graph, List<Extent> extents) {
    /** About so many values, or stored bytes, are fetched at once. */
    private static final long SLICE_VALUES = 500_000;

    private static final long SLICE_BYTES = 8 << 20;

    /** Kept until it is deleted. */
    public static <R> KeptPartitions<R> published(Runner runner, Query query, Output<R, List<Extent>> output) {
        String name = nameOf(runner);
        Task<List<Extent>> all = runner.session().published(name);
        return awaited(runner, ((Awaited.Result) ApiAccess.INSTANCE.awaited(all).orElseThrow()).graph(), () -> {
            runner.labels().running().during(() -> runner.session().publish(name, query.run(output)));
            return runner.labels().step("fetch").during(() -> runner.session().compute(all));
        });
    }

    /** Kept as long as any graph that has ended, so nothing stays for good of a program that dies. */
    public static <R> KeptPartitions<R> temporary(Runner runner, Query query, Output<R, List<Extent>> output) {
        String name = nameOf(runner);
        return awaited(
                runner,
                GraphId.of(name),
                () -> runner.labels()
                        .running()
                        .during(() -> runner.session().submit(name, query.run(output)))
                        .await());
    }

    private static String nameOf(Runner runner) {
        return runner.name().orElseGet(() -> Recorded.name("table-"));
    }

    /** @param end includes the submission, because an interrupt during that must delete the graph too */
    private static <R> KeptPartitions<R> awaited(Runner runner, GraphId graph, Supplier<List<Extent>> end) {
        try {
            return new KeptPartitions<>(runner, graph, Runner.reported(end));
        } catch (AkkordException failed) {
            try {
                new KeptPartitions<>(runner, graph, List.of()).release();
            } catch (AkkordException also) {
                failed.addSuppressed(also);
            }
            throw failed;
        }
    }

    public List<Task<R>> results() {
        return IntStream.range(0, extents.size())
                .mapToObj(i -> Task.<R>of(graph, Outputs.key(i)))
                .toList();
    }

    /** One result for this program. No graph is needed for that, and no worker holds it. */
    public R fetch(int partition) {
        return fetch(runner.session(), partition);
    }

    /** Like {@link #fetch}, but a replay of the current task gets the result again, even after the graph was deleted. */
    public R fetchRecorded(int partition) {
        return runner.session().compute(Task.<R>of(graph, Outputs.key(partition)));
    }

    /** Like {@link #fetch}, for a result that a replay of the current task does not ask for. */
    public R fetchUnrecorded(int partition) {
        return fetch(RuntimeSession.of(runner.session()).unrecorded(), partition);
    }

    @SuppressWarnings("unchecked") // its task gave it
    private R fetch(Session session, int partition) {
        return (R) Results.await(session.attach(graph).result(Outputs.key(partition)));
    }

    /** Deletes it unless a user has named it, also in a thread that was interrupted. */
    public void release() {
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (runner.name().isEmpty()) {
                runner.session().delete(graph);
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The values of all rows of a query, of which one slice is in memory at a time. */
    public static Stream<List<@Nullable Object>> rows(Runner runner, Query query) {
        KeptPartitions<Partition> stored = temporary(runner, query, new Outputs.KeptRows());
        List<Task<Partition>> partitions = stored.results();
        List<Task<Batch>> slices = new ArrayList<>();
        for (int i = 0; i < partitions.size(); i++) {
            Extent extent = stored.extents.get(i);
            long rows = 1
                    + Math.min(
                            SLICE_VALUES / query.columns().size(), extent.rows() / (1 + extent.bytes() / SLICE_BYTES));
            for (long first = 0; first < extent.rows(); first += rows) {
                slices.add(Task.combine(
                        Batch::slice,
                        partitions.get(i),
                        Task.literal(query.columns()),
                        Task.literal(first),
                        Task.literal(rows)));
            }
        }
        QueryLabel label = runner.labels().step("fetch");
        return slices.stream()
                .flatMap(slice -> runner.unnamed().compute(label, slice).rows().stream())
                .onClose(stored::release);
    }
}
