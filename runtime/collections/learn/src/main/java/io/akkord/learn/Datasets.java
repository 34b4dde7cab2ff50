package io.akkord.learn;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.Recorded;
import io.akkord.array.Chunked;
import io.akkord.array.internal.store.InputVersions;
import io.akkord.bag.Bag;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.Intake;
import io.akkord.learn.data.internal.SplitKey;
import io.akkord.learn.data.internal.Stored;
import io.akkord.learn.internal.convert.ImageFiles;
import io.akkord.learn.internal.convert.Slices;
import io.akkord.storage.StoredFile;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Creates datasets for machine learning from tables, bags, arrays and image directories.
 *
 * <p>Each {@code of} method returns a builder. The builder's final call is {@code classes} for classification,
 * {@code number} for regression, or {@code unlabelled} for clustering. That call blocks while it reads, validates and
 * stores the rows, and throws a {@link LearnException} if the data is invalid. Instances are immutable and thread-safe.
 *
 * <pre>{@code
 * Table table = Tables.in(akkord).csv("wine.csv");
 * Dataset wines = Datasets.in(akkord).named("wines").of(table).classes("cultivar");
 * Split split = wines.split(0.2, 1);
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

    /** Returns a factory that stores its datasets through the given session. */
    public static Datasets in(Session session) {
        return new Datasets(session, Optional.empty(), Slices.USUAL_BYTES);
    }

    /**
     * Returns a copy that stores a single dataset in a graph with the given name.
     *
     * <p>A restarted program that uses the same name gets an equal dataset, which allows its named trainings to resume.
     * Creating the dataset fails if its files have changed since the name was first used. Datasets from
     * Java arrays do not need a name.
     *
     * <p>An unnamed dataset is stored again on every run of the program.
     *
     * @param graph the name of the graph that stores the rows; use a separate name for each dataset
     * @see Dataset#delete
     */
    public Datasets named(String graph) {
        return new Datasets(session, Optional.of(GraphId.of(graph)), partitionBytes);
    }

    /**
     * Returns a copy with the given approximate heap size of one partition. The default is 32 MiB.
     *
     * <p>Reduce the size if preprocessing makes the rows much larger, for example when a custom step converts thousands
     * of sparse features to dense rows.
     *
     * @param bytes the size in bytes, measured before preprocessing
     * @throws LearnException if {@code bytes} is not positive
     */
    public Datasets withPartitionBytes(long bytes) {
        if (bytes < 1) {
            throw new LearnException("the partition size must be positive, but is " + bytes + " bytes");
        }
        return new Datasets(session, name, bytes);
    }

    /**
     * Starts a dataset from Java arrays, which this method copies immediately.
     *
     * <p>Equal values produce an equal dataset, so a named training can resume without {@link #named}. The stored rows
     * are retained for a week after their last use.
     *
     * @param rows one array of features per row, all of equal length, with NaN for missing values
     * @return a builder whose features are named {@code x0}, {@code x1} and so on by default
     */
    public ArrayData of(double[][] rows) {
        Rows all = Rows.of(rows);
        return new ArrayData(this, Layout.ofShape(all.width()), all, new double[0]);
    }

    /**
     * Starts a dataset from a chunked array. The first axis indexes the rows, and the other axes form the shape of a
     * row.
     */
    public ChunkedData of(Chunked rows) {
        return new ChunkedData(this, rows, Optional.empty());
    }

    /**
     * Starts a dataset from a table. Numeric, boolean, date and time columns become numeric features, string columns
     * become string features, and NULL becomes a missing value.
     *
     * <p>Dates and timestamps become seconds since 1970, and times become seconds since midnight. A timestamp without a
     * time zone is interpreted as UTC. Numbers are stored as doubles, so cast codes of 16 or more digits to
     * {@code VARCHAR}.
     *
     * <pre>{@code
     * Dataset flats = Datasets.in(akkord)
     *         .of(Tables.in(akkord).csv("flats.csv"))
     *         .features("area", "city")
     *         .number("rent");
     * }</pre>
     *
     * @param table the table with the features and the label, which is computed by the builder's final call
     * @return a builder that uses every column except the label as a feature by default
     */
    public TableData of(Table table) {
        return new TableData(this, table, List.of(), Optional.empty(), Optional.empty());
    }

    /** Starts a dataset from a bag of records, treating each record component as a table column. */
    public <R extends Record> TableData of(Bag<R> bag, Class<R> type) {
        return of(Tables.in(session).of(bag, type));
    }

    /**
     * Starts a dataset from the images in a directory and its subdirectories.
     *
     * <p>Each image becomes one row of pixel values from 0 to 1, in channel, height, width order. For classification,
     * place the images of each class in a separate subdirectory.
     *
     * @param folder the path or URL of the directory, or a glob pattern whose first wildcard is at the level of the classes
     * @param width the width in pixels to which every image is stretched
     * @param height the height in pixels to which every image is stretched
     * @return a builder that reads three color channels by default
     */
    public ImageData images(String folder, int width, int height) {
        return new ImageData(this, folder, new Pixels(3, height, width), Optional.empty());
    }

    List<StoredFile> listImages(String place) {
        return ImageFiles.list(session, place);
    }

    void checkArrayFiles(Task<?> partitions) {
        try {
            name.ifPresent(graph -> InputVersions.check(session, graph.value(), partitions));
        } catch (GraphRejectedException refused) {
            throw new LearnException(String.valueOf(refused.getMessage()), refused);
        }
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
        GraphId graph = name.orElseGet(() -> new GraphId(Recorded.name("dataset-")));
        try {
            return intake.computed(graph.value(), partitions, leftOut);
        } catch (TaskFailedException failed) {
            throw Failures.explained(failed);
        } catch (GraphRejectedException refused) {
            throw name.isPresent() && Recorded.value("the graph " + graph, () -> exists(graph))
                    ? taken(graph, refused)
                    : refused;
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
                        + " name, or delete that graph and the trainings on it with Session.delete or akkord delete",
                refused);
    }
}
