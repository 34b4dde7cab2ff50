package io.akkord.image.internal.tile;

import io.akkord.api.Operation1;
import io.akkord.array.Block;
import io.akkord.array.Region;
import io.akkord.image.internal.kernel.Layers;
import io.akkord.image.internal.kernel.Orientation;
import io.akkord.image.raster.ImageException;
import java.io.IOException;
import javax.imageio.stream.ImageInputStream;

/**
 * An image of a file that lies in it in another way than people see it. Its parts are set upright as they are read.
 *
 * @param stored the image as it lies there
 */
public record UprightFile(TileFile stored, Orientation orientation) implements Operation1<Region, Block> {

    /**
     * Reads the header.
     *
     * @throws ImageException as {@link TileFile#of}
     */
    public static UprightFile of(String path, Layers layers) {
        TileFile stored = TileFile.of(path, layers);
        try (ImageInputStream in = StoredInput.open(path)) {

            return new UprightFile(stored, Orientation.of(in));
        } catch (IOException e) {
            throw new ImageException("the image " + path + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Rows and columns as people see them. */
    public long[] size() {
        return orientation.isOnItsSide()
                ? new long[] {stored.width(), stored.height()}
                : new long[] {stored.height(), stored.width()};
    }

    @Override
    public Block apply(Region region) {
        Block part = stored.apply(region(region));
        return new TileSteps(orientation.steps()).apply(part);
    }

    /** Where a part lies in the file. */
    Region region(Region upright) {
        int rows = orientation.isOnItsSide() ? 1 : 0;
        int columns = 1 - rows;
        long top = upright.from()[rows];
        long left = upright.from()[columns];
        int[] shape = upright.shape().clone();
        shape[0] = upright.shape()[rows];
        shape[1] = upright.shape()[columns];
        return new Region(
                new long[] {
                    orientation.beginsBelow() ? stored.height() - top - shape[0] : top,
                    orientation.beginsAtTheRight() ? stored.width() - left - shape[1] : left,
                    0
                },
                shape,
                new long[] {stored.height(), stored.width(), stored.channels()});
    }
}
