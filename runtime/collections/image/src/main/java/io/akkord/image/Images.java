package io.akkord.image;

import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.image.kernel.Kernel;
import io.akkord.image.kernel.Picture;
import io.akkord.image.raster.Raster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates an {@link ImageBag} from files or task results, and decodes individual images.
 *
 * <pre>{@code
 * ImageBag photos = Images.files("photos", "scans/*.png");
 * List<Processed<float[]>> histograms = akkord.compute(photos.describe(new Feature.Histogram(16)));
 * }</pre>
 */
public final class Images {

    private Images() {}

    /**
     * Returns a bag of the images in the given files, directories and glob patterns. Directories are not searched
     * recursively, but a pattern can use {@code **}.
     *
     * <p>The calling program lists the files immediately and sorts the matches of each argument by name. Workers later
     * read the same absolute paths or URLs, subject to {@code akkord.files.allow}. Files without a supported extension
     * are excluded with a warning and listed by {@link ImageBag#leftOut}.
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
        for (String text : filesFoldersOrGlobs) {
            ImagePaths found = Recorded.value("the images in " + text, () -> ImagePaths.of(text));
            LeftOut.say(text, found.leftOut());
            found.images().forEach(path -> sources.add(ImageSource.file(path)));
            leftOut.addAll(found.leftOut());
        }
        return new ImageBag(sources, leftOut);
    }

    /** Returns a bag of images that tasks produce, named by the map's keys and in its iteration order. */
    public static ImageBag of(Map<String, Task<Raster>> rasters) {
        List<ImageSource> sources = new ArrayList<>();
        rasters.forEach((name, raster) -> sources.add(new ImageSource(name, Optional.of(raster))));
        return new ImageBag(sources, List.of());
    }

    /** Returns whether a file name indicates a supported image format, without reading the file. */
    public static boolean isImage(String file) {
        return ImagePaths.isImage(file);
    }

    /**
     * Decodes one image in the calling thread.
     *
     * @param name the name of the image in error messages
     * @throws io.akkord.image.raster.ImageException if the image is damaged or exceeds {@link ImageBag#MOST_PIXELS}
     */
    public static Raster decode(String name, byte[] encoded) {
        try (Picture picture = Kernel.best().decode(name, encoded, ImageBag.MOST_PIXELS)) {
            return picture.raster();
        }
    }
}
