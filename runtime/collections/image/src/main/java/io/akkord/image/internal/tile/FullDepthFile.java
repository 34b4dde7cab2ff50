package io.akkord.image.internal.tile;

import io.akkord.api.Operation1;
import io.akkord.array.Block;
import io.akkord.array.Region;
import io.akkord.image.raster.Raster;

/** Reads upright parts of an image file as floats that hold the values of all its bits. */
public record FullDepthFile(UprightFile file) implements Operation1<Region, Block> {

    @Override
    public Block apply(Region region) {
        int[] shape = region.shape();
        if (shape[0] == 0 || shape[1] == 0) {
            return Block.of(new float[0], shape);
        }
        Raster stored = file.stored().read(file.region(region), true);
        Raster upright = new TileSteps(file.orientation().steps()).applyTo(stored);
        float[] values = new float[upright.pixels().length];
        for (int at = 0; at < values.length; at++) {
            values[at] = upright.value(at);
        }
        return Block.of(values, shape);
    }
}
