package io.akkord.learn;

import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.array.Chunked;
import io.akkord.array.Chunks;
import io.akkord.array.Create;
import io.akkord.array.DType;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.image.Image;
import io.akkord.image.Images;
import io.akkord.image.OnDamage;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.convert.Blocks;
import io.akkord.learn.internal.convert.FeatureColumns;
import io.akkord.learn.internal.convert.ImageFiles;
import io.akkord.learn.internal.convert.ImagePredictions;
import io.akkord.learn.internal.convert.PredictionColumns;
import io.akkord.learn.internal.convert.Signature;
import io.akkord.learn.internal.convert.Slices;
import io.akkord.learn.internal.convert.TablePredictions;
import io.akkord.learn.internal.image.ImageTable;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predicted;
import io.akkord.learn.model.Predictions;
import io.akkord.storage.StoredFile;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.internal.TableAccess;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Applies a model to tables, arrays, bags and images, with one task per partition.
 *
 * <p>The model is stored once and sent to each worker once. Input that lacks a required feature is rejected
 * immediately, but predictions are computed only when you compute the returned collection. To predict individual rows
 * without a session, use {@link Model#function()}. Instances are immutable and thread-safe.
 *
 * <pre>{@code
 * Inference inference = Inference.of(akkord, Models.load("wine-model")).withProbabilities();
 * Table predicted = inference.predict(Tables.in(akkord).csv("new-wines.csv"));
 * System.out.println(predicted.rows());
 * }</pre>
 */
public final class Inference {

    private static final String KEY = "model";

    private final Session session;
    private final Task<Model> model;
    private final Layout layout;
    private final Target target;
    private final boolean withProbabilities;
    private final OnDamage onDamage;
    private final boolean byPosition;

    private Inference(Session session, Task<Model> model, Layout layout, Target target) {
        this(session, model, layout, target, false, OnDamage.FAIL, false);
    }

    private Inference(
            Session session,
            Task<Model> model,
            Layout layout,
            Target target,
            boolean withProbabilities,
            OnDamage onDamage,
            boolean byPosition) {
        this.byPosition = byPosition;
        this.onDamage = onDamage;
        this.session = session;
        this.model = model;
        this.layout = layout;
        this.target = target;
        this.withProbabilities = withProbabilities;
    }

    /** Prepares a fitted model for batch prediction by {@linkplain Session#scatter scattering} it. */
    public static Inference of(Session session, Model model) {
        return new Inference(session, session.scatter(model), model.layout(), model.target());
    }

    /**
     * Computes a model once and prepares it for batch prediction, blocking until the model is available. The model is
     * not downloaded, and is retained as long as any other finished graph.
     */
    public static Inference of(Session session, Task<Model> model) {
        String key = model.key().orElse(KEY);
        Task<Model> kept =
                model.kind() == Task.Kind.LITERAL ? model : model.withKey(key).checkpointed();
        Task<Signature> describing = kept.map(Signature::of);
        // In a task, unnamed work joins the task's own graph, from which it could not be read as a result.
        GraphHandle<Signature> graph = Recorded.recordsCollections()
                ? session.submit(Recorded.name("model-"), describing)
                : session.submit(describing);
        Signature signature = graph.await();
        Task<Model> stored = kept == model ? model : Task.of(graph.id(), key, Model.class);
        return new Inference(session, stored, signature.layout(), signature.target());
    }

    /**
     * Returns a copy that adds one probability column per class to result tables, such as {@code probability_red}.
     *
     * <p>This option corresponds to {@code predict_proba} in scikit-learn and does not affect arrays or bags.
     *
     * @throws LearnException if the model is a regression model
     * @see #probabilities(Chunked)
     */
    public Inference withProbabilities() {
        requireClasses();
        return new Inference(session, model, layout, target, true, onDamage, byPosition);
    }

    /**
     * Returns a copy with the given policy for images that cannot be decoded. By default, such an image fails the job. With
     * {@link OnDamage#SKIP}, its row has no prediction, and an additional column {@code error} gives the reason.
     */
    public Inference onDamage(OnDamage policy) {
        return new Inference(session, model, layout, target, withProbabilities, policy, byPosition);
    }

    /**
     * Returns a copy that takes all columns of a table or record in their order if the model's features have no names, as
     * after a training on an array. By default, the columns must be called {@code x0}, {@code x1} and so on.
     */
    public Inference byPosition() {
        return new Inference(session, model, layout, target, withProbabilities, onDamage, true);
    }

    /**
     * Returns the rows of a table in their original order, with an additional {@code prediction} column that contains a
     * class name or a number.
     *
     * <p>Features are matched to columns by name, and other columns are passed through. This method plans the table's
     * query immediately, but computes the predictions lazily.
     *
     * <p>Values are converted to the model's feature types, so a string that contains a plain number is accepted for a
     * numeric feature. A model without feature names needs columns called {@code x0}, {@code x1} and so on, unless you call
     * {@link #byPosition}.
     *
     * @param table the raw rows, to which the model applies its own preprocessing steps
     * @throws LearnException if the table lacks a feature of the model
     * @see #withProbabilities()
     */
    public Table predict(Table table) {
        Query query = TableAccess.INSTANCE.query(table.tasks());
        Task<FeatureColumns> features = Task.literal(FeatureColumns.of(query.columns(), layout, byPosition));
        Task<PredictionColumns> columns = Task.literal(columnsAfter(query.columns()));
        return table(
                query.columns(),
                query.facts().rows(),
                query.partitions(new Rows.Keep()).stream()
                        .map(rows -> Task.combine(
                                PredictionColumns::beside,
                                columns,
                                rows,
                                Task.combine(TablePredictions::ofTable, model, features, rows))));
    }

    /**
     * Returns a lazy bag that pairs each record with its prediction. Features are matched to record components by name.
     *
     * @param bag the raw records, whose partitioning the result preserves
     * @param type the record class, which may have components that the model does not use
     * @throws LearnException if the record class lacks a feature of the model
     */
    public <R extends Record> Bag<Predicted<R>> predict(Bag<R> bag, Class<R> type) {
        Task<FeatureColumns> features =
                Task.literal(FeatureColumns.of(TypeInference.columns(type, List.of()), layout, byPosition));
        return Bags.in(session)
                .fromPartitions(bag.partitions().stream()
                        .map(records -> Task.combine(TablePredictions::<R>ofRecords, model, features, records))
                        .toList());
    }

    /**
     * Returns a lazy one-dimensional array with the predicted number or class index of each input row.
     *
     * @param array the input, whose first axis indexes the rows and whose other axes must match the model's features
     * @return an array of doubles, in which a class index refers to {@code model.target().classes()}
     * @see #predictAsTable
     */
    public Chunked predict(Chunked array) {
        Chunked rows = byRows(array);
        return Create.fromTasks(
                Chunks.of(rows.chunks().lengths(0)),
                DType.DOUBLE,
                predictions(rows).map(each -> each.map(Blocks::values)).toList());
    }

    /**
     * Returns a lazy matrix of probabilities with one row per input row and one column per class.
     *
     * @param array the input, whose first axis indexes the rows and whose other axes must match the model's features
     * @throws LearnException if the model is a regression model
     */
    public Chunked probabilities(Chunked array) {
        requireClasses();
        Chunked rows = byRows(array);
        Chunks chunks =
                Chunks.of(rows.chunks().lengths(0), new int[] {target.classes().size()});
        return Create.fromTasks(
                chunks,
                DType.DOUBLE,
                predictions(rows).map(each -> each.map(Blocks::probabilities)).toList());
    }

    /**
     * Returns a lazy table with the prediction for each row of an array, in the order of the array.
     *
     * @param array the input, whose first axis indexes the rows and whose other axes must match the model's features
     */
    public Table predictAsTable(Chunked array) {
        Task<PredictionColumns> columns = Task.literal(columnsAfter(List.of()));
        return table(
                List.of(),
                array.shape()[0],
                predictions(byRows(array)).map(each -> Task.combine(PredictionColumns::alone, columns, each)));
    }

    /**
     * Returns a lazy table with the columns {@code file} and {@code prediction}. Images are stretched, cropped or
     * letterboxed as the model requires.
     *
     * <p>The calling program lists the files immediately. Workers read the images in batches when the table is
     * computed, so their {@code akkord.files.allow} setting must permit the location.
     *
     * @param url the path or URL of one image, a glob pattern, or a directory that is searched recursively
     * @see #onDamage
     */
    public Table predictImages(String url) {
        List<StoredFile> images = ImageFiles.list(session, url);
        ImagePredictions rows = imageRows();
        List<Task<Partition>> partitions = new ArrayList<>();
        for (List<StoredFile> batch :
                ImageFiles.batches(images, Pixels.of(layout).layout(), Slices.USUAL_BYTES)) {
            partitions.add(Task.combine(ImagePredictions::ofFiles, Task.literal(rows), model, Task.literal(batch)));
        }
        return ImageTable.of(Tables.in(session), rows.columns(), partitions);
    }

    /**
     * Returns a table like {@link #predictImages(String)} for the images of a bag, such as a list of files, the results of a
     * pipeline, or crops. The column {@code file} has their names.
     *
     * @see Images#read(List)
     * @see Images#read(ImageBag)
     */
    public Table predictImages(Bag<Image> images) {
        ImagePredictions rows = imageRows();
        return ImageTable.of(
                Tables.in(session),
                rows.columns(),
                images.partitions().stream()
                        .map(each -> Task.combine(ImagePredictions::ofImages, Task.literal(rows), model, each))
                        .toList());
    }

    private ImagePredictions imageRows() {
        Pixels.of(layout);
        return new ImagePredictions(columnsAfter(List.of(ImageTable.FILE)), onDamage);
    }

    private Chunked byRows(Chunked array) {
        layout.requireSameAs(Blocks.layoutOf(array));
        return Blocks.byRows(array, Slices.rowsOfEach(array.shape()[0], layout, Slices.USUAL_BYTES));
    }

    private Stream<Task<Predictions>> predictions(Chunked rows) {
        return rows.tasks().stream().map(block -> Task.combine(Blocks::predict, model, block));
    }

    private PredictionColumns columnsAfter(List<Column> before) {
        return new PredictionColumns(before, target, withProbabilities);
    }

    private Table table(List<Column> before, long rows, Stream<Task<Partition>> partitions) {
        TableFacts facts = new TableFacts("predictions", columnsAfter(before).all(), rows, List.of(), true, List.of());
        return TableAccess.INSTANCE.tableFrom(Tables.in(session), facts, partitions.toList());
    }

    private void requireClasses() {
        if (!target.hasClasses()) {
            throw new LearnException(
                    "the model predicts a number, and so has no probabilities; ask for its predictions alone");
        }
    }
}
