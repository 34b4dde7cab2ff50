package io.akkord.cluster.predict;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.cluster.cli.output.ProgressBar;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.learn.internal.image.ImageTable;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.internal.TableAccess;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.query.Query;
import io.akkord.table.schema.TableException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Computes all rows of a table while it shows the progress, and keeps them in a graph until it is closed. */
final class Progress implements AutoCloseable {

    private final Session session;
    private final GraphHandle<?> graph;
    private final Table rows;

    private Progress(Session session, GraphHandle<?> graph, Table rows) {
        this.session = session;
        this.graph = graph;
        this.rows = rows;
    }

    static Progress computing(Session session, Table table, Terminal terminal) {
        Query query = TableAccess.INSTANCE.query(table.tasks());
        List<Task<Partition>> partitions = query.partitions(new Rows.Keep());
        // The counts keep the graph's own result small.
        GraphHandle<List<Long>> graph = session.submit(Task.gather(IntStream.range(0, partitions.size())
                .mapToObj(i -> partitions.get(i).withKey(key(i)).checkpointed().map(Partition::count))
                .toList()));
        try (ProgressBar bar = terminal.progress("predicting", partitions.size())) {
            // Each partition is one fused task, and these run before the graph's other tasks, which take no time.
            graph.onProgress(
                    status -> bar.update(Math.min(status.recorded(), partitions.size()), partitions.size(), "batches"));
            graph.await();
        } catch (TaskFailedException failed) {
            throw new TableException(
                    String.valueOf(Objects.requireNonNullElse(failed.getCause(), failed)
                            .getMessage()),
                    failed);
        } catch (AkkordException stopped) {
            cancel(graph);
            throw stopped;
        }
        List<Task<Partition>> stored = IntStream.range(0, partitions.size())
                .mapToObj(i -> Task.of(graph.id(), key(i), Partition.class))
                .toList();
        return new Progress(session, graph, ImageTable.of(Tables.in(session), query.columns(), stored));
    }

    /** An interrupt must not keep the request from being sent. */
    private static void cancel(GraphHandle<?> graph) {
        Delays.orTimeout(graph.cancel("akkord predict was stopped").toCompletableFuture(), 2, TimeUnit.SECONDS)
                .handle((status, unanswered) -> true)
                .join();
    }

    private static String key(int partition) {
        return "rows-" + partition;
    }

    Table rows() {
        return rows;
    }

    @Override
    public void close() {
        session.delete(graph.id());
    }
}
