package io.akkord.learn;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.array.Chunked;
import io.akkord.bag.Bag;
import io.akkord.learn.convert.Slices;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Intake;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.SplitKey;
import io.akkord.learn.data.Stored;
import io.akkord.learn.data.Target;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Makes datasets in a session. Immutable. The call that names the label reads, checks and stores the rows, and waits for that; rows that
 * nothing can be learnt from are a {@link LearnException}.
 *
 * <pre>{@code
 * Dataset wines = Datasets.in(session).of(tables.csv("wine.csv")).classes("cultivar");
 * }</pre>
 */
public final class Datasets {

    private final Session session;
    private final Optional<GraphId> name;
    private final long partitionBytes;

    private Datasets(Session session, Optional<GraphId> name, long partitionBytes) {
        this.session = session;
        this.name = name;
        this.partitionBytes = partitionBytes;
    }

    public static Datasets in(Session session) {
        return new Datasets(session, Optional.empty(), Slices.USUAL_BYTES);
    }

    /**
     * For one dataset, which the graph of this name holds: a program that was killed, and does the same again, gets an equal one, so its
     * named trainings go on. If files of a table or images have changed meanwhile, that is an error. Rows of Java arrays need no name.
     */
    public Datasets named(String graph) {
        return new Datasets(session, Optional.of(GraphId.of(graph)), partitionBytes);
    }

    /** About so much of a worker's heap takes one partition. Default: 32 MiB. */
    public Datasets withPartitionBytes(long bytes) {
        if (bytes < 1) {
            throw new LearnException("a partition is to have " + bytes + " bytes; give at least 1");
        }
        return new Datasets(session, name, bytes);
    }

    /** An array of numbers for each row, with NaN for what is missing. They are copied now. */
    public ArrayData of(double[][] rows) {
        Rows all = Rows.of(rows);
        return new ArrayData(this, Layout.ofShape(all.width()), all, new double[0]);
    }

    /** The first axis counts the rows; the others are the shape of each. */
    public ChunkedData of(Chunked rows) {
        return new ChunkedData(this, rows, Optional.empty());
    }

    /** Its numbers, booleans, dates and times are numbers, its texts are texts, and NULL is missing. */
    public TableData of(Table table) {
        return new TableData(this, table, List.of(), Optional.empty(), Optional.empty());
    }

    /** As of a table whose columns are the components of the records. */
    public <R extends Record> TableData of(Bag<R> bag, Class<R> type) {
        return of(Tables.in(session).of(bag, type));
    }

    /** The images below a folder, by path or URL, each stretched to so many pixels. */
    public ImageData images(String folder, int width, int height) {
        return new ImageData(this, folder, new Pixels(3, height, width), Optional.empty());
    }

    long partitionBytes() {
        return partitionBytes;
    }

    Dataset given(Layout layout, Target target, List<Examples> partitions) {
        return new Intake(session, layout, target).given(partitions);
    }

    Dataset computed(Layout layout, Target target, Task<List<Stored>> partitions, Consumer<String> leftOut) {
        return computed(new Intake(session, layout, target), partitions, leftOut);
    }

    Dataset sorted(Layout layout, Target target, SplitKey key, Task<List<Stored>> partitions) {
        return computed(new Intake(session, layout, target, Optional.of(key)), partitions, none -> {});
    }

    private Dataset computed(Intake intake, Task<List<Stored>> partitions, Consumer<String> leftOut) {
        GraphId graph = name.orElseGet(() -> new GraphId("dataset-" + UUID.randomUUID()));
        try {
            return intake.computed(graph.value(), partitions, leftOut);
        } catch (TaskFailedException failed) {
            throw Failures.explained(failed);
        } catch (GraphRejectedException refused) {
            throw name.isPresent() && exists(graph) ? taken(graph, refused) : refused;
        }
    }

    private boolean exists(GraphId graph) {
        try {
            Results.await(session.attach(graph).status());
            return true;
        } catch (GraphNotFoundException none) {
            return false;
        }
    }

    private static LearnException taken(GraphId graph, GraphRejectedException refused) {
        return new LearnException(
                "the name \"" + graph.value() + "\" belongs to other data, or its files have changed; give another"
                        + " name, or delete that graph and the trainings on it",
                refused);
    }
}
