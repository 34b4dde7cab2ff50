package io.akkord.image.internal.kernel;

import io.akkord.image.raster.ImageException;
import java.util.Map;

/** How long a side of an image can be in formats that have few bits for it. */
final class SideLimits {

    private static final Map<String, Integer> MOST = Map.of("webp", 16_383, "jpeg", 65_500, "png", 1_000_000);

    private SideLimits() {}

    /** Refuses an image that a file of the format cannot hold. */
    static void require(String format, int width, int height) {
        int most = MOST.getOrDefault(format, Integer.MAX_VALUE);
        if (Math.max(width, height) > most) {
            throw new ImageException("the image has " + width + "x" + height + " pixels, but a side of a " + format
                    + " file has " + most + " at most; make it smaller, or write tiff");
        }
    }
}
