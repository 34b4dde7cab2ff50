package io.akkord.image;

import io.akkord.api.Operation2;
import io.akkord.api.Operation3;
import io.akkord.api.Operation4;
import io.akkord.api.Task;
import io.akkord.api.internal.CheckReturnValue;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.image.feature.Feature;
import io.akkord.image.feature.KeyPoints;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import io.akkord.image.segment.Segmentation;
import io.akkord.image.segment.Segments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Represents a lazy collection of images and a pipeline of processing steps.
 *
 * <p>Obtain a bag from {@link Images}, add steps, and choose an output: files, pixels, segments or features. Each image
 * is processed by one task, and no image is read until a session computes the output. Instances are immutable and
 * thread-safe. To apply your own functions or a network, use {@link Images#in}, which treats images as values.
 *
 * <pre>{@code
 * Task<List<Processed<Saved>>> saved = Images.files("photos")
 *         .onDamage(OnDamage.SKIP)
 *         .with(new ImageStep.Grey(), new ImageStep.Resize(100, 100, ImageStep.Filter.AREA))
 *         .saving(Path.of("thumbnails"), "jpg");
 * akkord.compute("thumbnails", saved);
 * }</pre>
 */
public final class ImageBag {

    /** Specifies the default limit of 100 million pixels per image, which is about 300 MB in color. */
    public static final long MOST_PIXELS = 100_000_000;

    private final List<ImageSource> sources;
    private final List<String> leftOut;
    private final Work work;
    private final boolean overwrites;

    ImageBag(List<ImageSource> sources, List<String> leftOut, Optional<String> inputs) {
        this(sources, leftOut, new Work(List.of(), MOST_PIXELS, OnDamage.FAIL, inputs), false);
    }

    private ImageBag(List<ImageSource> sources, List<String> leftOut, Work work, boolean overwrites) {
        this.sources = List.copyOf(sources);
        this.leftOut = List.copyOf(leftOut);
        this.work = work;
        this.overwrites = overwrites;
    }

    private ImageBag with(Work other) {
        return new ImageBag(sources, leftOut, other, overwrites);
    }

    /** Returns the number of images. */
    public int size() {
        return sources.size();
    }

    /** Returns the file or the assigned name of each image, in order. */
    public List<String> names() {
        return sources.stream().map(ImageSource::name).toList();
    }

    /**
     * Returns the files that were excluded because their names do not indicate a supported image format,
     * and the subdirectories that were not searched. The name of a subdirectory ends in a slash.
     */
    public List<String> leftOut() {
        return leftOut;
    }

    /**
     * Returns a copy with the given steps appended to the pipeline.
     *
     * <p>All steps for an image run in one task, so intermediate images are not stored or sent between workers.
     *
     * @param steps the steps in the order in which they are applied
     */
    public ImageBag with(ImageStep... steps) {
        List<ImageStep> all = new ArrayList<>(work.steps());
        all.addAll(List.of(steps));
        return with(new Work(all, work.mostPixels(), work.onDamage(), work.inputs()));
    }

    /**
     * Returns a copy with the given policy for unreadable images. The default is {@link OnDamage#FAIL}.
     *
     * <p>The policy covers files that are missing, cannot be decoded, or exceed the
     * {@linkplain #mostPixels pixel limit}. A failing step, an unreachable server, or a location outside
     * {@code akkord.files.allow} always fails the task.
     *
     * @param onDamage the policy; with {@link OnDamage#SKIP}, an unreadable image remains in the results with a null
     *     value and the reason
     * @see Processed#isDamaged()
     */
    public ImageBag onDamage(OnDamage onDamage) {
        return with(new Work(work.steps(), work.mostPixels(), onDamage, work.inputs()));
    }

    /**
     * Returns a copy that rejects larger images based on their headers, before decoding them.
     *
     * <p>The limit applies to the width times the height of image files. A rejected file is handled by the
     * {@linkplain #onDamage damage policy}.
     *
     * @param mostPixels the positive pixel limit, which defaults to {@link #MOST_PIXELS}
     * @throws IllegalArgumentException if the limit is less than 1
     * @see LargeImages
     */
    public ImageBag mostPixels(long mostPixels) {
        if (mostPixels < 1) {
            throw new IllegalArgumentException("the pixel limit is " + mostPixels + "; use 1 or more");
        }
        return with(new Work(work.steps(), mostPixels, work.onDamage(), work.inputs()));
    }

    /** Returns a copy whose {@linkplain #saving(Path, String, int) saves} replace existing files. */
    public ImageBag overwrite() {
        return new ImageBag(sources, leftOut, work, true);
    }

    /**
     * Returns a task that saves every image like {@link #saving(Path, String, int)}, with a quality of 90 for lossy
     * formats.
     *
     * @return a lazy task that produces the location, size and SHA-256 hash of each written file, in the order of
     *     {@link #names()}
     */
    @CheckReturnValue
    public Task<List<Processed<Saved>>> saving(Path folder, String ending) {
        return saving(folder, ending, OutputFiles.QUALITY);
    }

    /**
     * Returns a lazy task that processes every image and writes it to a directory under its own name. Nothing is
     * written until the task is computed, whereas {@link Images#write} runs at once.
     *
     * <p>Each file appears atomically, and is durable once its task is recorded in the journal. The task fails if a file
     * exists with other content, unless you call {@link #overwrite}.
     *
     * <p>The directory structure of the input is not preserved. If output names collide, ignoring case, later images
     * receive the suffixes {@code -2}, {@code -3} and so on.
     *
     * @param folder the output directory on the workers, which is created if necessary
     * @param ending the file extension that selects the format: {@code png}, {@code jpg}, {@code jpeg}, {@code tif},
     *     {@code tiff}, {@code bmp} or {@code webp}
     * @param quality the JPEG or WebP quality, from 1 to 100
     * @return a lazy task that produces the location, size and SHA-256 hash of each written file, in the order of
     *     {@link #names()}
     * @throws IllegalArgumentException if the format or quality is invalid, or an input image would be overwritten
     */
    @CheckReturnValue
    public Task<List<Processed<Saved>>> saving(Path folder, String ending, int quality) {
        return saving(folder.toAbsolutePath().toString(), ending, quality);
    }

    /**
     * Returns a task that saves every image to a path or URL, like {@link #saving(Path, String)}.
     *
     * @return a lazy task that produces the location, size and SHA-256 hash of each written file, in the order of
     *     {@link #names()}
     */
    @CheckReturnValue
    public Task<List<Processed<Saved>>> saving(String folder, String ending) {
        return saving(folder, ending, OutputFiles.QUALITY);
    }

    /**
     * Returns a task that saves every image to a path or URL, like {@link #saving(Path, String, int)}.
     *
     * @return a lazy task that produces the location, size and SHA-256 hash of each written file, in the order of
     *     {@link #names()}
     */
    @CheckReturnValue
    public Task<List<Processed<Saved>>> saving(String folder, String ending, int quality) {
        OutputFiles.requireFormat(ending, quality);
        List<String> targets = OutputFiles.of(names(), folder, ending);
        OutputFiles.requireApart(
                targets,
                sources.stream()
                        .filter(source -> source.raster().isEmpty())
                        .map(ImageSource::name)
                        .toList());
        Operation4<Work, String, Raster, Target, Processed<Saved>> ofRaster =
                overwrites ? ImageTasks::replaceRaster : ImageTasks::saveRaster;
        Operation4<Work, String, String, Integer, Processed<Saved>> ofFile =
                overwrites ? ImageTasks::replaceFile : ImageTasks::saveFile;
        List<Task<Processed<Saved>>> tasks = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            ImageSource source = sources.get(i);
            String target = targets.get(i);
            tasks.add(source.raster()
                    .map(raster -> Task.combine(
                            ofRaster,
                            Task.literal(work),
                            Task.literal(source.name()),
                            raster,
                            Task.literal(new Target(target, quality))))
                    .orElseGet(() -> Task.call(ofFile, work, source.name(), target, quality)));
        }
        return Task.gather(tasks);
    }

    /**
     * Returns a task that collects the pixels of all processed images in memory.
     *
     * <p>All processed images must fit into memory together. For a large collection, resize the images first or use
     * {@link #saving(Path, String)}.
     *
     * @return a lazy task with one result per image in the order of {@link #names()}, in which skipped images have a
     *     null value
     */
    public Task<List<Processed<Raster>>> rasters() {
        return Task.gather(rasterTasks().toList());
    }

    private Stream<Task<Processed<Raster>>> rasterTasks() {
        Operation2<Work, String, Processed<Raster>> ofFile = ImageTasks::rasterOfFile;
        Operation3<Work, String, Raster, Processed<Raster>> ofRaster = ImageTasks::rasterOf;
        return sources.stream()
                .map(source -> source.raster()
                        .map(raster -> Task.combine(ofRaster, Task.literal(work), Task.literal(source.name()), raster))
                        .orElseGet(() -> Task.call(ofFile, work, source.name())));
    }

    /**
     * Returns a task that segments each processed image with the given algorithm.
     *
     * @return a lazy task with one result per image in the order of {@link #names()}, in which skipped images have a
     *     null value
     */
    public Task<List<Processed<Segments>>> segment(Segmentation way) {
        return each(ImageTasks::segmentFile, ImageTasks::segment, way);
    }

    /**
     * Returns a task that computes a feature vector for each processed image.
     *
     * @param feature the descriptor to compute, such as {@code new Feature.Histogram(16)}
     * @return a lazy task with one result per image in the order of {@link #names()}, in which skipped images have a
     *     null value
     */
    public Task<List<Processed<float[]>>> describe(Feature feature) {
        return each(ImageTasks::describeFile, ImageTasks::describe, feature);
    }

    /**
     * Returns a task that detects up to {@code most} ORB key points in each processed image. The workers must be able
     * to load OpenCV.
     *
     * @return a lazy task with one result per image in the order of {@link #names()}, in which skipped images have a
     *     null value
     * @throws IllegalArgumentException if {@code most} is less than 1
     */
    public Task<List<Processed<KeyPoints>>> keyPoints(int most) {
        if (most < 1) {
            throw new IllegalArgumentException("the number of key points is " + most + "; use 1 or more");
        }
        return each(ImageTasks::keyPointsOfFile, ImageTasks::keyPoints, most);
    }

    private <S, T> Task<List<Processed<T>>> each(
            Operation3<Work, String, S, Processed<T>> ofFile,
            Operation4<Work, String, Raster, S, Processed<T>> ofRaster,
            S setting) {
        List<Task<Processed<T>>> tasks = new ArrayList<>();
        for (ImageSource source : sources) {
            tasks.add(source.raster()
                    .map(raster -> Task.combine(
                            ofRaster, Task.literal(work), Task.literal(source.name()), raster, Task.literal(setting)))
                    .orElseGet(() -> Task.call(ofFile, work, source.name(), setting)));
        }
        return Task.gather(tasks);
    }

    /** Returns the images after their steps as values. All sources are files, or all are tasks. */
    Bag<Image> values(Bags bags, int partitions) {
        List<Task<List<Image>>> computed = sources.stream()
                .flatMap(source -> source.raster().stream()
                        .map(raster -> raster.map(new ImageReading.OfRaster(source.name(), work.steps()))))
                .toList();
        return computed.isEmpty()
                ? bags.of(names(), partitions).map(new ImageReading.OfPipeline(work.steps(), true, work.inputs()))
                : bags.fromPartitions(computed);
    }

    @Override
    public String toString() {
        return "ImageBag[" + size() + (size() == 1 ? " image" : " images") + ", steps " + work.steps() + "]";
    }

    /**
     * Same as {@link #saving(Path, String)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    @CheckReturnValue
    public Task<List<Processed<Saved>>> save(Path folder, String ending) {
        return saving(folder, ending);
    }

    /**
     * Same as {@link #saving(Path, String, int)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    @CheckReturnValue
    public Task<List<Processed<Saved>>> save(Path folder, String ending, int quality) {
        return saving(folder, ending, quality);
    }
}
