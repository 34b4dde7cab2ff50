package io.akkord.image;

import io.akkord.api.Operation2;
import io.akkord.api.Operation3;
import io.akkord.api.Task;
import io.akkord.api.internal.CheckReturnValue;
import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.os.LocalPath;
import io.akkord.array.Block;
import io.akkord.array.Chunked;
import io.akkord.array.Chunks;
import io.akkord.array.Create;
import io.akkord.array.DType;
import io.akkord.image.internal.kernel.Layers;
import io.akkord.image.internal.kernel.Orientation;
import io.akkord.image.internal.tile.FullDepthFile;
import io.akkord.image.internal.tile.StepRadius;
import io.akkord.image.internal.tile.TileSteps;
import io.akkord.image.internal.tile.UprightFile;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.storage.Storage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Processes images that are too large for one task as chunked arrays.
 *
 * <p>The axes are rows, columns and, for color images, the RGB channels. Elements are ints from 0 to 255, except
 * with {@link #openFullDepth(Path, int)}. Each task holds only a few chunks, and the result equals that of processing
 * the entire image with 8 bits per sample. Workers must allow {@code io.akkord.image.**}
 * and {@code io.akkord.array.**}.
 *
 * <pre>{@code
 * Chunked scan = LargeImages.open(Path.of("scan.tif"), 2048);
 * Chunked smooth = LargeImages.apply(scan, new ImageStep.Grey(), new ImageStep.Blur(2));
 * akkord.compute(LargeImages.saving(smooth, Path.of("smooth.tif")));
 * }</pre>
 */
public final class LargeImages {

    private static final int CHANNELS = 3;

    private LargeImages() {}

    /**
     * Opens an image as a lazy array in its upright orientation, reading only the header.
     *
     * <p>Each chunk's task reads its own region. Tiled and striped TIFF files are efficient, whereas PNG and JPEG files
     * are decoded from the top for every chunk. A file with more than 8 bits per sample needs
     * {@link #openFullDepth(Path, int)} or {@link #open(String, int, List)}.
     *
     * @param side the height and width of a chunk in pixels
     * @throws ImageException if the file cannot be read by region
     */
    public static Chunked open(Path file, int side) {
        return open(file.toAbsolutePath().toString(), side);
    }

    /** Opens an image by path or URL, like {@link #open(Path, int)}. */
    public static Chunked open(String url, int side) {
        return open(url, side, List.of());
    }

    /**
     * Opens an image like {@link #open(String, int)}, but accepts some losses.
     *
     * @param losses any of {@link ImageStep.EightBits}, {@link ImageStep.FirstPage} and {@link ImageStep.Flatten}
     */
    public static Chunked open(String url, int side, List<ImageStep> losses) {
        UprightFile source = header(url, losses, !losses.contains(new ImageStep.EightBits()));
        return Create.fromRegions(
                chunks(source, side),
                DType.INT,
                source.orientation() == Orientation.UPRIGHT ? source.stored() : source);
    }

    /**
     * Opens an image like {@link #open(Path, int)}, but as floats with the values of all its bits: from 0 to 65,535 for a
     * gray or RGB file with more than 8 bits per sample, and otherwise from 0 to 255.
     *
     * <p>Use the operations of arrays on the result. To pass it to {@link #apply} or {@link #saving(Chunked, Path)}, first
     * scale it to ints from 0 to 255.
     */
    public static Chunked openFullDepth(Path file, int side) {
        return openFullDepth(file.toAbsolutePath().toString(), side);
    }

    /** Opens an image by path or URL, like {@link #openFullDepth(Path, int)}. */
    public static Chunked openFullDepth(String url, int side) {
        return openFullDepth(url, side, List.of());
    }

    /**
     * Opens an image like {@link #openFullDepth(String, int)}, but accepts some losses.
     *
     * @param losses any of {@link ImageStep.FirstPage} and {@link ImageStep.Flatten}
     */
    public static Chunked openFullDepth(String url, int side, List<ImageStep> losses) {
        if (losses.contains(new ImageStep.EightBits())) {
            throw new IllegalArgumentException("openFullDepth keeps all bits; give EightBits to open instead");
        }
        UprightFile source = header(url, losses, false);
        return Create.fromRegions(chunks(source, side), DType.FLOAT, new FullDepthFile(source));
    }

    private static UprightFile header(String url, List<ImageStep> losses, boolean refusesDepth) {
        List<ImageStep> choices = losses.stream()
                .filter(step -> !(step instanceof ImageStep.EightBits))
                .toList();
        if (!choices.stream().allMatch(Layers::isChoice)) {
            throw new IllegalArgumentException("an image cannot be opened with " + losses
                    + "; pass other steps than EightBits, FirstPage and Flatten to apply");
        }
        String path = Storage.isUrl(url)
                ? Storage.absolute(url)
                : LocalPath.withSlashes(FileNames.path(url).toAbsolutePath().toString());
        return Recorded.value("the header of the image " + path, () -> {
            UprightFile source = UprightFile.of(path, Layers.of(choices));
            if (refusesDepth && source.stored().losesBits()) {
                throw new ImageException("the image " + FileNames.bare(path)
                        + " has more than 8 bits per sample;"
                        + " keep them with LargeImages.openFullDepth, or give ImageStep.EightBits to open");
            }
            return source;
        });
    }

    private static Chunks chunks(UprightFile source, int side) {
        long rows = source.size()[0];
        long columns = source.size()[1];
        return source.stored().channels() == 1
                ? Chunks.regular(new long[] {rows, columns}, side, side)
                : Chunks.regular(new long[] {rows, columns, CHANNELS}, side, side, CHANNELS);
    }

    /**
     * Returns a lazy array that applies the steps in order to each chunk, with enough overlap for all steps.
     *
     * <p>The supported steps are brightness, contrast, intensity rescaling, grayscale, color conversion, blur, median,
     * sharpen, and fixed and adaptive thresholds. For geometric changes, slice, flip or transpose the array.
     *
     * @param image an int array with the shape (rows, columns) or (rows, columns, 3)
     * @throws IllegalArgumentException if the array is not an image or a step is unsupported
     */
    public static Chunked apply(Chunked image, ImageStep... steps) {
        requireImage(image);
        Chunked next = image.rank() == 2 ? image : wholePixels(image);
        List<ImageStep> pending = new ArrayList<>();
        for (ImageStep step : steps) {
            StepRadius.requireLocal(step);
            if (StepRadius.makesGrey(step) && next.rank() == CHANNELS) {
                if (pending.stream().anyMatch(before -> before instanceof ImageStep.Convert)) {
                    throw new IllegalArgumentException("after " + pending + " the channels are no longer RGB, so "
                            + step + " cannot convert them to grayscale; select one channel of the array instead");
                }
                next = grey(run(next, pending));
                pending.clear();
            }
            pending.add(step);
        }
        return run(next, pending);
    }

    /**
     * Returns a task that writes a tiled TIFF file atomically and returns its absolute path. Pixel values are clamped
     * to the range 0 to 255.
     *
     * <p>Separate tasks write the tiles next to the file, and a final task assembles them one at a time. All workers
     * must therefore share the directory. The task fails if the file exists. Use {@link #replacing} to overwrite it.
     *
     * @throws IllegalArgumentException if the array is not an image or exceeds the TIFF limit of 4 GiB
     */
    @CheckReturnValue
    public static Task<String> saving(Chunked image, Path file) {
        return saving(image, file.toAbsolutePath().toString());
    }

    /**
     * Returns a task that writes a TIFF file to a path or URL, like {@link #saving(Chunked, Path)}. For a URL, the final
     * task needs enough scratch space for the entire file.
     */
    @CheckReturnValue
    public static Task<String> saving(Chunked image, String url) {
        return saving(image, url, false);
    }

    /** Returns a task like {@link #saving(Chunked, String)} that also overwrites an existing file. */
    @CheckReturnValue
    public static Task<String> replacing(Chunked image, String url) {
        return saving(image, url, true);
    }

    private static Task<String> saving(Chunked image, String url, boolean overwrites) {
        requireImage(image);
        if (image.size() > TiffParts.MOST_BYTES) {
            throw new IllegalArgumentException("the image has " + image.size()
                    + " samples, but a TIFF file has room for 4 GiB; save a smaller part, or the array as Zarr");
        }
        TiffParts parts = new TiffParts(
                FileNames.absolute(url),
                Math.toIntExact(image.shape()[1]),
                Math.toIntExact(image.shape()[0]),
                image.rank() == 2 ? 1 : CHANNELS);
        Chunked tiles = image.rank() == 2
                ? image.rechunk(TiffParts.SIDE, TiffParts.SIDE)
                : image.rechunk(TiffParts.SIDE, TiffParts.SIDE, CHANNELS);
        List<Task<Block>> chunks = tiles.tasks();
        Operation3<TiffParts, Integer, Block, Integer> write =
                overwrites ? TiffParts::writeReplacement : TiffParts::write;
        Operation2<TiffParts, List<Integer>, String> join = overwrites ? TiffParts::joinReplacement : TiffParts::join;
        List<Task<Integer>> written = new ArrayList<>();
        for (int number = 0; number < chunks.size(); number++) {
            written.add(Task.combine(write, Task.literal(parts), Task.literal(number), chunks.get(number))
                    .effect());
        }
        return Task.combine(join, Task.literal(parts), Task.gather(written)).effect();
    }

    private static void requireImage(Chunked image) {
        boolean fits = image.rank() == 2 || (image.rank() == CHANNELS && image.shape()[2] == CHANNELS);
        if (!fits || image.dtype() != DType.INT) {
            throw new IllegalArgumentException(
                    "an image has the shape (rows, columns) or (rows, columns, 3) and ints from 0 to 255; this array"
                            + " is "
                            + image);
        }
    }

    private static Chunked wholePixels(Chunked image) {
        return image.rechunk(image.chunks().with(2, CHANNELS));
    }

    private static Chunked grey(Chunked colours) {
        int[][] lengths = {colours.chunks().lengths(0), colours.chunks().lengths(1)};
        return colours.mapBlocks(new TileSteps(List.of(new ImageStep.Grey())), DType.INT, Chunks.of(lengths));
    }

    private static Chunked run(Chunked image, List<ImageStep> steps) {
        if (steps.isEmpty()) {
            return image;
        }
        int reach = steps.stream().mapToInt(StepRadius::of).sum();
        TileSteps operation = new TileSteps(steps);
        if (reach == 0) {
            return image.mapBlocks(operation, DType.INT);
        }
        return image.mapOverlap(
                operation, DType.INT, image.rank() == 2 ? new int[] {reach, reach} : new int[] {reach, reach, 0});
    }

    /**
     * Same as {@link #saving(Chunked, Path)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    @CheckReturnValue
    public static Task<String> save(Chunked image, Path file) {
        return saving(image, file);
    }
}
