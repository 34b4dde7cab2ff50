package io.akkord.learn;

import io.akkord.api.Task;
import io.akkord.learn.convert.ImageFiles;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Stored;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.Transform;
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

/** The images of a folder on their way to a dataset, as {@link Pixels}. Immutable. */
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

    /** With one channel; without this, red, green and blue. */
    public ImageData grey() {
        return new ImageData(datasets, folder, new Pixels(1, pixels.height(), pixels.width()), onDamage, embedding);
    }

    /** Leaves out images that cannot be decoded, and tells the listener of each; without this they are an error. */
    public ImageData skippingDamaged(Consumer<String> listener) {
        return new ImageData(datasets, folder, pixels, Optional.of(listener), embedding);
    }

    /**
     * Stores what a layer of a pretrained network gives for each image, in place of its pixels, so that the network runs once for each
     * image. Images are cropped as the embedding says. {@link Embedding#before} makes a model of these rows take images.
     */
    public ImageData embedded(Embedding layer) {
        return new ImageData(datasets, folder, pixels, onDamage, Optional.of(layer));
    }

    /** For classification: each folder directly in this one is a class, with all images below it. This program lists them. */
    public Dataset classes() {
        return stored(Target.classes("label"), this::classOf);
    }

    /** For clustering. */
    public Dataset unlabelled() {
        return stored(Target.NONE, file -> "");
    }

    private String classOf(StoredFile file) {
        String[] steps =
                file.url().substring(folder.length()).replaceFirst("^/", "").split("/");
        if (steps.length < 2) {
            throw new LearnException(
                    file.url() + " has no class; put each image into a folder that is called as its class");
        }
        return steps[0];
    }

    private Dataset stored(Target target, Function<StoredFile, String> label) {
        List<ImageFiles.Labelled> images = ImageFiles.below(folder).stream()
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
            Task<ImageFiles.Decoded> decoded = network.isPresent()
                    ? Task.combine(
                            ImageFiles::embed, network.get(), Task.literal(batch), Task.literal(onDamage.isPresent()))
                    : Task.call(ImageFiles::decode, pixels, batch, onDamage.isPresent());
            Task<Stored> stored = Stored.storing(
                    layout, target, Integer.toString(partitions.size()), decoded.map(ImageFiles.Decoded::examples));
            partitions.add(Task.combine(Stored::without, stored, decoded.map(ImageFiles.Decoded::damage)));
        }
        return datasets.computed(layout, target, Task.gather(partitions), onDamage.orElse(none -> {}));
    }
}
