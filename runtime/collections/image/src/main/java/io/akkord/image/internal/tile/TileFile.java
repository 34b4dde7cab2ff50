package io.akkord.image.internal.tile;

import io.akkord.api.Operation1;
import io.akkord.array.Block;
import io.akkord.array.Region;
import io.akkord.image.internal.format.ImageHeader;
import io.akkord.image.internal.kernel.JavaDecoder;
import io.akkord.image.internal.kernel.Layers;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.Raster;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.awt.Rectangle;
import java.io.IOException;
import java.util.Optional;
import javax.imageio.stream.ImageInputStream;

/**
 * An image of a file, read by its parts with the JDK's readers.
 *
 * @param file absolute path or URL, the same on all workers
 * @param channels 1 or 3
 * @param layers what becomes of transparency; without it, that is ignored
 * @param version makes the tasks for a changed file other tasks
 */
public record TileFile(
        String file, int width, int height, int channels, Optional<Layers> layers, Optional<String> version)
        implements Operation1<Region, Block> {

    private static final int COLOURS = 3;

    /** What is done with a file while it is open. */
    private interface Use<T> {
        T with(ImageInputStream in) throws IOException;
    }

    /**
     * Reads the header.
     *
     * @throws ImageException if there is no such file, or no image in it that can be read by its parts
     */
    public static TileFile of(String file, Layers layers) {
        return open(file, in -> {
            ImageHeader header = JavaDecoder.header(in);
            layers.checkPages(in);
            StoredFile stored = Storage.guarded().stat(file);
            return new TileFile(
                    file,
                    header.width(),
                    header.height(),
                    header.isGrey() ? 1 : COLOURS,
                    Optional.of(layers),
                    Optional.of(stored.size() + " " + stored.version()));
        });
    }

    private static <T> T open(String file, Use<T> use) {
        try (ImageInputStream in = StoredInput.open(file)) {
            return use.with(in);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new ImageException("the image " + file + " cannot be read by region: " + e.getMessage(), e);
        }
    }

    @Override
    public Block apply(Region region) {
        int[] shape = region.shape();
        if (shape[0] == 0 || shape[1] == 0) {
            return Block.of(new int[0], shape);
        }
        return TileSteps.block(read(region, false));
    }

    /** Returns whether {@link #apply} leaves out lower bits of the samples. Reads the header. */
    public boolean losesBits() {
        return open(file, JavaDecoder::hasMoreThan8Bits);
    }

    /** Reads a region that is not empty. */
    Raster read(Region region, boolean keepsDepth) {
        int[] shape = region.shape();
        Rectangle part = new Rectangle((int) region.index(1, 0), (int) region.index(0, 0), shape[1], shape[0]);
        return open(file, in -> read(in, part, keepsDepth));
    }

    private Raster read(ImageInputStream in, Rectangle part, boolean keepsDepth) throws IOException {
        ImageHeader header = JavaDecoder.header(in);
        if (header.width() != width || header.height() != height) {
            throw new ImageException("the image " + file + " has changed size since the graph was built: "
                    + header.width() + " x " + header.height() + " instead of " + width + " x " + height);
        }
        return JavaDecoder.decode(in, channels == 1, part, keepsDepth, layers.orElse(Layers.IGNORED));
    }
}
