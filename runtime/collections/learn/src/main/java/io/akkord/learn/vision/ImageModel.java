package io.akkord.learn.vision;

import io.akkord.api.Operation1;
import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.bag.Bag;
import io.akkord.image.Image;
import io.akkord.image.OnDamage;
import io.akkord.image.Processed;
import io.akkord.image.raster.ImageException;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.internal.image.ImageTable;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.table.JavaFunction;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a pretrained network to images, with its own preprocessing and a decoder for its outputs. The same model works on
 * one image in your application, on a bag, in SQL and as the function of a stream's {@code map}. Instances are immutable and
 * thread-safe, and need not be closed.
 *
 * <pre>{@code
 * ImageModel<List<Box>> detector = ImageModel.of(
 *         OnnxNetwork.load("version-RFB-320.onnx"),
 *         ImagePreprocessing.stretched(320, 240).withRange(-1, 1),
 *         BoxDecoder.ssd().withThreshold(0.7));
 * List<Box> faces = detector.apply(Image.read("party.jpg"));
 * Table all = detector.predict(Tables.in(akkord), Images.in(akkord).read("photos"));
 * }</pre>
 *
 * @param network the network, which has one open input
 * @param preprocessing the preprocessing, including the range and the channel order that the network's file declares
 * @param decoder turns the outputs for one image into its result
 * @param classes the names of the classes, or an empty list if they are numbered
 * @param batchSize the maximum number of images per run of the network, or 0 for the default
 * @param onDamage the policy for images that cannot be decoded
 * @param <T> the result for one image
 */
public record ImageModel<T>(
        OnnxNetwork network,
        ImagePreprocessing preprocessing,
        Decoder<T> decoder,
        List<String> classes,
        int batchSize,
        OnDamage onDamage)
        implements Operation1<Image, T> {

    /** Creates a model without checking it. Applications call {@link #of} instead. */
    public ImageModel {
        classes = List.copyOf(classes);
    }

    /**
     * Creates a model, and runs the network once to check that the three parts fit together.
     *
     * @param network has one input for the image, with its channels first or last; fix any other with
     *     {@link OnnxNetwork#withInput}
     * @throws LearnException if the network takes no such images, or its outputs are not what the decoder expects
     */
    public static <T> ImageModel<T> of(OnnxNetwork network, ImagePreprocessing preprocessing, Decoder<T> decoder) {
        return new ImageModel<>(network, preprocessing, decoder, List.of(), 0, OnDamage.FAIL).checked();
    }

    /** The outcome is recorded, because the file may be gone when a workflow is replayed. */
    private ImageModel<T> checked() {
        ImagePreprocessing complete = Recorded.value(
                "the network " + network.digest() + " for " + classes.size() + " classes and " + preprocessing, () -> {
                    try (ImageRunner<T> runner = ImageRunner.of(this)) {
                        return runner.probe();
                    }
                });
        return new ImageModel<>(network, complete, decoder, classes, batchSize, onDamage);
    }

    /** Returns a copy with names for the classes, in the order of the network's outputs. By default, classes are numbered. */
    public ImageModel<T> withClasses(List<String> names) {
        return new ImageModel<>(network, preprocessing, decoder, names, batchSize, onDamage).checked();
    }

    /**
     * Returns a copy that gives the network up to this many images at a time. By default, a batch has about 200,000 pixels.
     * The setting has no effect if the file has a fixed batch size, or does not declare that its outputs share the input's
     * batch axis.
     */
    public ImageModel<T> withBatchSize(int images) {
        Require.atLeast("the batch size", images, 1);
        return new ImageModel<>(network, preprocessing, decoder, classes, images, onDamage);
    }

    /**
     * Returns a copy with the given policy for images that cannot be decoded, in bags, tables and SQL. By default, such an
     * image fails the job. With {@link OnDamage#SKIP}, its result has the error instead of a value.
     *
     * @see Image#process
     */
    public ImageModel<T> onDamage(OnDamage policy) {
        return new ImageModel<>(network, preprocessing, decoder, classes, batchSize, policy);
    }

    /**
     * Predicts one image in the calling thread.
     *
     * @throws ImageException if the image is damaged
     */
    @Override
    public T apply(Image image) {
        try (ImageRunner<T> runner = ImageRunner.of(this)) {
            return runner.apply(image);
        }
    }

    /** Predicts some images, such as the crops of one photo, in batches in the calling thread. The results are in their order. */
    public List<Processed<T>> predict(List<Image> images) {
        try (ImageRunner<T> runner = ImageRunner.of(this)) {
            return runner.applyAll(images.iterator()).toList();
        }
    }

    /** Returns a lazy bag with one result per image, in the same order. Each task holds one batch of images at a time. */
    public Bag<Processed<T>> predict(Bag<Image> images) {
        return images.mapPartitions(new OfPartition<>(this));
    }

    /**
     * Returns a lazy table with one row per image. It has the column {@code file} and the {@linkplain Decoder#column() column
     * of the decoder}, followed by {@code error} if damaged images are skipped. Each query runs the network again, so write
     * or cache the table if you need it twice.
     */
    public Table predict(Tables tables, Bag<Image> images) {
        ImageTable table =
                new ImageTable(ImageTable.columns(List.of(ImageTable.FILE, decoder.column()), onDamage), onDamage);
        return ImageTable.of(
                tables,
                table.columns(),
                predict(images).partitions().stream()
                        .map(results -> Task.combine(ImageTable::<T>ofValues, Task.literal(table), results))
                        .toList());
    }

    /**
     * Returns a SQL function that predicts one image. If damaged images are skipped, it returns a struct of the decoder's
     * column and {@code error}.
     *
     * @param parameter {@code String.class} for the path or URL of a file, or {@code byte[].class} for its contents
     */
    @SuppressWarnings({"unchecked", "rawtypes"}) // The declared SQL type stands in for the class of the result.
    public JavaFunction function(Tables tables, Class<?> parameter) {
        Require.that(
                parameter == String.class || parameter == byte[].class,
                "the parameter of the function",
                parameter.getSimpleName(),
                "String.class or byte[].class");
        Column column = decoder.column();
        return tables.function(parameter, List.class, (Operation1) new OfCell<>(this, column.name()))
                .returning(
                        onDamage == OnDamage.FAIL
                                ? column.type()
                                : "STRUCT(" + column.name() + " " + column.type() + ", error VARCHAR)");
    }

    private record OfPartition<T>(ImageModel<T> model) implements Operation1<Stream<Image>, Stream<Processed<T>>> {
        @Override
        public Stream<Processed<T>> apply(Stream<Image> images) {
            ImageRunner<T> runner = ImageRunner.of(model);
            return runner.applyAll(images.iterator()).onClose(runner::close);
        }
    }

    private record OfCell<T>(ImageModel<T> model, String column) implements Operation1<Object, Object> {
        @Override
        public Object apply(Object cell) throws IOException {
            Image image = cell instanceof byte[] bytes ? new Image("in a BLOB", bytes) : Image.read((String) cell);
            if (model.onDamage == OnDamage.FAIL) {
                return model.apply(image);
            }
            Processed<T> result = image.process(model::apply);
            Map<String, @Nullable Object> struct = new LinkedHashMap<>();
            struct.put(column, result.value());
            struct.put("error", result.isDamaged() ? result.damage() : null);
            return struct;
        }
    }
}
