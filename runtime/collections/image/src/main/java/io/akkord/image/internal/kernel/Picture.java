package io.akkord.image.internal.kernel;

import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;

/** An image in the hands of a kernel, which keeps it in its own form from step to step. For one thread; to be closed. */
public interface Picture extends AutoCloseable {

    /**
     * The image after one more step; this one is used up.
     *
     * @throws ImageException if the kernel cannot do the step, or a part does not lie within the image
     */
    Picture apply(ImageStep step);

    /** A copy of its samples; three channels that are no RGB come as they are. */
    Raster raster();

    /**
     * Encoded as a file. PNG and TIFF keep 16 bits per sample, and the other formats keep the upper 8.
     *
     * @param format {@code png}, {@code jpeg}, {@code tiff}, {@code bmp} or {@code webp}
     * @param quality of JPEG and WebP, 1 to 100
     * @throws ImageException if the kernel does not write the format
     */
    byte[] encode(String format, int quality);

    /** Encodes like {@link #encode}, but refuses a format that would drop half of the bits. */
    default byte[] encodeAllBits(String format, int quality) {
        if (has16Bits() && !Depth.isKeptBy(format)) {
            throw new ImageException(
                    "it has 16 bits per sample, but " + format + " keeps only 8; write PNG or TIFF, or apply"
                            + " ImageStep.EightBits, or RescaleIntensity if the values have 12 bits");
        }
        return encode(format, quality);
    }

    boolean has16Bits();

    @Override
    void close();
}
