package io.akkord.learn;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.Transform;
import io.akkord.learn.data.internal.Stored;
import io.akkord.learn.internal.convert.ImageFiles;
import io.akkord.learn.onnx.Embedding;
import io.akkord.learn.onnx.internal.LayerFeatures;
import io.akkord.learn.onnx.internal.LayerSource;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Builds a dataset from a directory of images. Each image becomes one row in the format that {@link Pixels} describes.
 * Instances are immutable.
 */
public final class ImageData {

    private final Datasets datasets;
    private final String folder;
    private final Pixels pixels;
    private final Optional<Consumer<String>> onDamage;
    private final Optional<Embedding> embedding;

    ImageData(Datasets datasets, String folder, Pixels pixels, Optional<Consumer<String>> onDamage) {
        this(datasets, folder, pixels, onDamage, Optional.empty());
    }

    private ImageData(
            Datasets datasets,
            String folder,
            Pixels pixels,
            Optional<Consumer<String>> onDamage,
            Optional<Embedding> embedding) {
        this.datasets = datasets;
        this.folder = Storage.absolute(folder);
        this.pixels = pixels;
        this.onDamage = onDamage;
        this.embedding = embedding;
    }

    /**
     * Returns a copy that converts images to one grayscale channel. By default, rows have red, green and blue channels.
     */
    public ImageData grey() {
        return new ImageData(datasets, folder, new Pixels(1, pixels.height(), pixels.width()), onDamage, embedding);
    }

    /**
     * Returns a copy that skips images that cannot be decoded and reports each of them to the listener. By default, a
     * damaged image causes an error.
     */
    public ImageData skippingDamaged(Consumer<String> listener) {
        return new ImageData(datasets, folder, pixels, Optional.of(listener), embedding);
    }

    /**
     * Returns a copy that stores the output of a pretrained network's layer instead of the pixels. The network runs
     * once per image, and images are cropped according to the embedding's preprocessing.
     *
     * <p>After fitting a model to the dataset, call {@link Embedding#before} to obtain a model that accepts images.
     */
    public ImageData embedded(Embedding layer) {
        return new ImageData(datasets, folder, pixels, onDamage, Optional.of(layer));
    }

    /**
     * Creates a classification dataset in which each immediate subdirectory is a class and contains the images of that
     * class at any depth. The calling program lists the files. This method blocks until the rows have been validated
     * and stored.
     */
    public Dataset classes() {
        return stored(Target.classes("label"), this::classOf);
    }

    /**
     * Creates a dataset without labels, for clustering. This method blocks until the rows have been validated and
     * stored.
     */
    public Dataset unlabelled() {
        return stored(Target.NONE, file -> "");
    }

    private String classOf(StoredFile file) {
        // A pattern's classes are the directories at the level of its first wildcard.
        String root = file.url().startsWith(folder.replaceFirst("/*$", "/"))
                ? folder
                : folder.replaceFirst("(?s)/[^/]*[*?{\\[].*", "");
        String[] steps =
                file.url().substring(root.length()).replaceFirst("^/", "").split("/");
        if (steps.length < 2) {
            throw new LearnException(
                    file.url() + " has no class; put each image into a subdirectory named after its class");
        }
        return steps[0];
    }

    private Task<ImageFiles.Decoded> decoded(Optional<Task<Transform>> network, List<ImageFiles.Labelled> batch) {
        boolean skips = onDamage.isPresent();
        if (network.isEmpty()) {
            return Task.call(ImageFiles::pixelsOf, pixels, batch, skips);
        }
        return Task.combine(ImageFiles::embeddingsOf, network.get(), Task.literal(batch), Task.literal(skips));
    }

    private Dataset stored(Target target, Function<StoredFile, String> label) {
        List<ImageFiles.Labelled> images = datasets.listImages(folder).stream()
                .map(file -> new ImageFiles.Labelled(file, label.apply(file)))
                .toList();
        Layout layout = embedding.map(layer -> Layout.ofShape(layer.width())).orElseGet(pixels::layout);
        Optional<Task<Transform>> network = embedding.map(layer -> Task.call(
                        LayerFeatures::load,
                        new LayerSource(layer.url(), layer.digest(), layer.layer()),
                        layer.images(),
                        pixels)
                .checkpointed());
        List<Task<Stored>> partitions = new ArrayList<>();
        for (List<ImageFiles.Labelled> batch : ImageFiles.batches(images, layout, datasets.partitionBytes())) {
            Task<ImageFiles.Decoded> decoded = decoded(network, batch);
            Task<Stored> stored = Stored.storing(
                    layout, target, Integer.toString(partitions.size()), decoded.map(ImageFiles.Decoded::examples));
            partitions.add(Task.combine(Stored::without, stored, decoded.map(ImageFiles.Decoded::damage)));
        }
        return datasets.computed(layout, target, Task.gather(partitions), onDamage.orElse(none -> {}));
    }
}
