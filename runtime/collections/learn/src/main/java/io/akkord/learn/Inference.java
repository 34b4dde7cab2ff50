package io.akkord.learn;

import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.array.Chunked;
import io.akkord.array.Chunks;
import io.akkord.array.Create;
import io.akkord.array.DType;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.learn.convert.Blocks;
import io.akkord.learn.convert.FeatureColumns;
import io.akkord.learn.convert.ImageFiles;
import io.akkord.learn.convert.PredictionColumns;
import io.akkord.learn.convert.Signature;
import io.akkord.learn.convert.Slices;
import io.akkord.learn.convert.TablePredictions;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Target;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predicted;
import io.akkord.learn.model.Predictions;
import io.akkord.storage.StoredFile;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.engine.Partition;
import io.akkord.table.engine.Rows;
import io.akkord.table.query.Query;
import io.akkord.table.schema.Column;
import io.akkord.table.source.TableFacts;
import io.akkord.table.value.GivenRows;
import io.akkord.table.value.TypeInference;
import java.util.List;
import java.util.stream.Stream;

/**
 * A model at work on tables, arrays, bags and images, a task for each partition. The model is stored once, and sent once to each worker.
 * Features that are missing are refused at once; rows are predicted when the result is computed. Immutable.
 */
public final class Inference {

    private static final String KEY = "model";

    private record ImageFile(String file) {}

    private final Session session;
    private final Task<Model> model;
    private final Layout layout;
    private final Target target;
    private final boolean withProbabilities;

    private Inference(Session session, Task<Model> model, Layout layout, Target target, boolean withProbabilities) {
        this.session = session;
        this.model = model;
        this.layout = layout;
        this.target = target;
        this.withProbabilities = withProbabilities;
    }

    /** The model is {@linkplain Session#scatter scattered}. */
    public static Inference of(Session session, Model model) {
        return new Inference(session, session.scatter(model), model.layout(), model.target(), false);
    }

    /** Computes the model now, once. It stays with the workers, for as long as any graph that has ended. */
    public static Inference of(Session session, Task<Model> model) {
        String key = model.key().orElse(KEY);
        Task<Model> kept =
                model.kind() == Task.Kind.LITERAL ? model : model.withKey(key).checkpointed();
        GraphHandle<Signature> graph = session.submit(kept.map(Signature::of));
        Signature signature = graph.await();
        Task<Model> stored = kept == model ? model : Task.of(graph.id(), key, Model.class);
        return new Inference(session, stored, signature.layout(), signature.target(), false);
    }

    /** Tables get a column for each class too, such as {@code probability_red}. */
    public Inference withProbabilities() {
        requireClasses();
        return new Inference(session, model, layout, target, true);
    }

    /**
     * The same rows in their order, with the further column {@code prediction}: the name of a class, or a number. Features are found by
     * their names. The table is planned now.
     */
    public Table predict(Table table) {
        Query query = table.tasks().query();
        Task<FeatureColumns> features = Task.literal(FeatureColumns.of(query.columns(), layout));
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

    /** Each record with its prediction; its components are the features, by their names. */
    public <R extends Record> Bag<Predicted<R>> predict(Bag<R> bag, Class<R> type) {
        Task<FeatureColumns> features = Task.literal(FeatureColumns.of(TypeInference.columns(type, List.of()), layout));
        return Bags.in(session)
                .fromPartitions(bag.partitions().stream()
                        .map(records -> Task.combine(TablePredictions::<R>ofRecords, model, features, records))
                        .toList());
    }

    /** For each row a number, or the index of its class. */
    public Chunked predict(Chunked array) {
        Chunked rows = byRows(array);
        return Create.fromTasks(
                Chunks.of(rows.chunks().lengths(0)),
                DType.DOUBLE,
                predictions(rows).map(each -> each.map(Blocks::values)).toList());
    }

    /** For each row the probability of each class. */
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

    /** The predictions for the rows of an array as a table, in their order. */
    public Table predictAsTable(Chunked array) {
        Task<PredictionColumns> columns = Task.literal(columnsAfter(List.of()));
        return table(
                List.of(),
                array.shape()[0],
                predictions(byRows(array)).map(each -> Task.combine(PredictionColumns::alone, columns, each)));
    }

    /** A table of {@code file} and prediction, for one image or all below a folder. They are stretched or cropped as the model asks. */
    public Table predictImages(String url) {
        List<StoredFile> images = ImageFiles.below(url);
        List<Column> file = TypeInference.columns(ImageFile.class, List.of());
        Task<PredictionColumns> columns = Task.literal(columnsAfter(file));
        return table(
                file,
                images.size(),
                ImageFiles.batches(images, Pixels.of(layout).layout(), Slices.USUAL_BYTES).stream()
                        .map(batch -> {
                            List<ImageFile> names = batch.stream()
                                    .map(image -> new ImageFile(image.url()))
                                    .toList();
                            Task<Partition> rows = Task.literal(
                                    GivenRows.of(names, file, Long.MAX_VALUE).get(0));
                            return Task.combine(
                                    PredictionColumns::beside,
                                    columns,
                                    rows,
                                    Task.combine(ImageFiles::predict, model, Task.literal(batch)));
                        }));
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
        return Tables.in(session).from(facts, partitions.toList());
    }

    private void requireClasses() {
        if (!target.hasClasses()) {
            throw new LearnException(
                    "the model predicts a number, and so has no probabilities; ask for its predictions alone");
        }
    }
}
