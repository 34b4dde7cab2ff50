package io.akkord.image;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.array.internal.store.InputVersions;
import io.akkord.array.internal.store.OutputVersions;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.image.internal.kernel.Decoding;
import io.akkord.image.internal.kernel.Kernel;
import io.akkord.image.internal.kernel.Layers;
import io.akkord.image.internal.kernel.Picture;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.Raster;
import io.akkord.storage.StoredFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reads and writes collections of images. With {@link #in}, an {@link Image} is an ordinary value of a bag. The static
 * methods create an {@link ImageBag}, which builds tasks for a fixed pipeline without a session. Instances are immutable
 * and thread-safe.
 *
 * <pre>{@code
 * Images images = Images.in(akkord);
 * Bag<Image> grey = images.read("photos", "scans/*.png").map(photo -> photo.with(new ImageStep.Grey()));
 * images.write(grey, "grey", "png");
 * }</pre>
 */
public final class Images {

    private static final long PARTITION_BYTES = 32 << 20;
    private static final int MOST_IMAGES_OF_A_PARTITION = 128;
    private static final int LEAST_IMAGES_OF_A_PARTITION = 8;
    private static final int USUAL_PARTITIONS = 32;

    private final Session session;
    private final Consumer<String> leftOut;
    private final Optional<String> graph;
    private final boolean overwrites;

    private Images(Session session, Consumer<String> leftOut, Optional<String> graph, boolean overwrites) {
        this.session = session;
        this.leftOut = leftOut;
        this.graph = graph;
        this.overwrites = overwrites;
    }

    /** Returns the entry point for reading and writing images in a session. */
    public static Images in(Session session) {
        return new Images(session, file -> {}, Optional.empty(), false);
    }

    /** Returns a copy that also tells a listener the name of each file that {@link #read} or {@link #list} leaves out. */
    public Images onLeftOut(Consumer<String> listener) {
        return new Images(session, listener, graph, overwrites);
    }

    /**
     * Returns a copy whose write runs as a {@linkplain Bag#named named graph}, which resumes after a crash. Repeating it is
     * refused if its input or output files have changed.
     */
    public Images named(String name) {
        return new Images(session, leftOut, Optional.of(name), overwrites);
    }

    /** Returns a copy whose writes replace existing files. */
    public Images overwrite() {
        return new Images(session, leftOut, graph, true);
    }

    /**
     * Returns a lazy bag of the images in files, directories and glob patterns, on a disk or at a URL. The matches of each
     * argument are sorted by name, and directories are searched recursively.
     *
     * <p>The calling program lists the files immediately. It leaves out hidden files and those without the extension of an
     * image, and logs a warning about them. Workers later read one file at a time, subject to {@code akkord.files.allow}.
     * A damaged file or a HEIC photo is in the bag, and causes an error where its pixels are needed.
     *
     * @throws ImageException if an argument matches no image
     * @see Image#process
     */
    public Bag<Image> read(String... filesFoldersOrGlobs) {
        return read(List.of(filesFoldersOrGlobs));
    }

    /** Reads a list of files, directories and patterns, like {@link #read(String...)}. */
    public Bag<Image> read(List<String> filesFoldersOrGlobs) {
        List<StoredFile> files = list(filesFoldersOrGlobs);
        int most = imagesOfAPartition(files.size());
        List<Task<List<StoredFile>>> partitions = new ArrayList<>();
        for (int end = 0; end < files.size(); ) {
            int first = end;
            long bytes = files.get(end++).size();
            while (end < files.size()
                    && end - first < most
                    && bytes + files.get(end).size() <= PARTITION_BYTES) {
                bytes += files.get(end++).size();
            }
            partitions.add(Task.literal(List.copyOf(files.subList(first, end))));
        }
        return Bags.in(session).fromPartitions(partitions).mapPartitions(new ImageReading.OfFiles(true));
    }

    /** Returns a lazy bag of the images of a pipeline, after its steps. Its damage policy and pixel limit do not apply. */
    public Bag<Image> read(ImageBag pipeline) {
        return pipeline.values(Bags.in(session), pipeline.size() / imagesOfAPartition(pipeline.size()) + 1);
    }

    private static int imagesOfAPartition(int images) {
        return Math.clamp(images / USUAL_PARTITIONS, LEAST_IMAGES_OF_A_PARTITION, MOST_IMAGES_OF_A_PARTITION);
    }

    /**
     * Returns the files that {@link #read(String...)} would read.
     *
     * @throws ImageException if the argument matches no image
     */
    public List<StoredFile> list(String fileFolderOrGlob) {
        return list(List.of(fileFolderOrGlob));
    }

    private List<StoredFile> list(List<String> places) {
        List<ImagePaths.Found<StoredFile>> found = Recorded.value(
                "the images below " + places.stream().map(FileNames::bare).collect(Collectors.joining(", ")),
                () -> places.stream()
                        .map(place -> ImagePaths.files(place, ImagePaths.Scope.TREE))
                        .toList());
        for (int i = 0; i < places.size(); i++) {
            LeftOut.say(places.get(i), found.get(i).leftOut());
            found.get(i).leftOut().forEach(leftOut);
        }
        return found.stream().flatMap(each -> each.images().stream()).toList();
    }

    /** Writes images like {@link #write(Bag, String, String, int)}, with a quality of 90 for lossy formats. */
    public List<Saved> write(Bag<Image> images, String folder, String ending) {
        return write(images, folder, ending, OutputFiles.QUALITY);
    }

    /**
     * Computes a bag and writes each image to a directory, blocking until all files are durable. Each file appears
     * atomically as soon as its image is ready.
     *
     * <p>A file is named after its image, with the new extension. A relative name keeps its subdirectories, and the name of
     * a crop keeps its position. The write fails if two different images would get the same file. It also fails if a file
     * exists with other content, unless you call {@link #overwrite}.
     *
     * @param folder the path or URL of the directory, which is created if necessary
     * @param ending the file extension that selects the format: {@code png}, {@code jpg}, {@code jpeg}, {@code tif},
     *     {@code tiff}, {@code bmp} or {@code webp}
     * @param quality the JPEG or WebP quality, from 1 to 100
     * @return the files in the order of the bag
     * @throws IllegalArgumentException if the bag reads a file with this extension from the directory or from below it
     * @see Image#relativeTo
     */
    public List<Saved> write(Bag<Image> images, String folder, String ending, int quality) {
        OutputFiles.requireFormat(ending, quality);
        ImageWriting writing = new ImageWriting(FileNames.absolute(folder), ending, quality, overwrites, true);
        writing.requireApartFromInputsOf(images.tasks().count());
        Bag<Processed<Saved>> written = images.map(writing);
        boolean isRepeated =
                graph.filter(name -> InputVersions.isRepeated(session, name)).isPresent();
        List<Saved> saved = ImageWriting.distinctFiles(
                graph.map(written::named).orElse(written).toList());
        graph.ifPresent(name -> new OutputVersions(session, name, writing.folder())
                .check(isRepeated, () -> writing.present(name, saved)));
        return saved;
    }

    /**
     * Returns a bag of the images in the given files, directories and glob patterns. Directories are not searched
     * recursively, but a pattern can use {@code **}.
     *
     * <p>The calling program lists the files immediately and sorts the matches of each argument by name. Workers later
     * read the same absolute paths or URLs, subject to {@code akkord.files.allow}. Subdirectories and files
     * without a supported extension are excluded with a warning and listed by {@link ImageBag#leftOut}.
     *
     * @param filesFoldersOrGlobs the locations in result order; an image that matches several arguments is included
     *     once per argument
     * @return a bag without processing steps, which fails on unreadable images by default
     * @throws io.akkord.image.raster.ImageException if an argument matches no image
     * @see ImageBag#onDamage
     */
    public static ImageBag files(String... filesFoldersOrGlobs) {
        List<ImageSource> sources = new ArrayList<>();
        List<String> leftOut = new ArrayList<>();
        List<String> versions = new ArrayList<>();
        for (String text : filesFoldersOrGlobs) {
            ImagePaths.Found<String> found =
                    Recorded.value("the images in " + text, () -> ImagePaths.names(text, ImagePaths.Scope.DIRECTORY));
            LeftOut.say(text, found.leftOut());
            found.images().forEach(path -> sources.add(ImageSource.file(path)));
            leftOut.addAll(found.leftOut());
            found.version().ifPresent(versions::add);
        }
        return new ImageBag(sources, leftOut, Optional.of(InputVersions.digest(versions)));
    }

    /** Returns a bag of images that tasks produce, named by the map's keys and in its iteration order. */
    public static ImageBag of(Map<String, Task<Raster>> rasters) {
        List<ImageSource> sources = new ArrayList<>();
        rasters.forEach((name, raster) -> sources.add(new ImageSource(name, Optional.of(raster))));
        return new ImageBag(sources, List.of(), Optional.empty());
    }

    /** Returns whether a file name indicates a supported image format, without reading the file. */
    public static boolean isImage(String file) {
        return ImagePaths.isImage(file);
    }

    /**
     * Decodes one image in the calling thread, with 16 bits per sample if the file has them.
     *
     * @param name the name of the image in error messages
     * @throws io.akkord.image.raster.ImageException if the image is damaged or exceeds {@link ImageBag#MOST_PIXELS}
     */
    public static Raster decode(String name, byte[] encoded) {
        try (Picture picture =
                Kernel.load().decode(name, encoded, new Decoding(ImageBag.MOST_PIXELS, true, 1, Layers.REFUSED))) {
            return picture.raster();
        }
    }
}
