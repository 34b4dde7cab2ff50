package io.akkord.image.internal.kernel;

import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep.Crop;
import io.akkord.image.raster.Raster;

/** Cuts a part out of a raster, without copying the rest to native memory. */
public final class Cropping {

    private Cropping() {}

    /** Refuses a part that is not wholly in the image. */
    static void requireWithin(Crop crop, int width, int height) {
        if ((long) crop.x() + crop.width() > width || (long) crop.y() + crop.height() > height) {
            throw new ImageException("the crop " + crop.width() + "x" + crop.height() + " at " + crop.x() + ","
                    + crop.y() + " is not within the image, which is " + width + "x" + height);
        }
    }

    /** @param crop within the raster */
    public static Raster crop(Raster raster, Crop crop) {
        Raster to = Depth.blackLike(raster, crop.width(), crop.height());
        int row = crop.width() * raster.channels();
        for (int y = 0; y < crop.height(); y++) {
            int from = ((crop.y() + y) * raster.width() + crop.x()) * raster.channels();
            for (int at = 0; at < row; at++) {
                Depth.set(to, y * row + at, raster.value(from + at));
            }
        }
        return to;
    }
}
