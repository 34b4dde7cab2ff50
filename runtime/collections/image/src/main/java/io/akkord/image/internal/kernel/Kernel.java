package io.akkord.image.internal.kernel;

import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.Raster;
import io.akkord.storage.internal.natives.NativeArtifact;

/** Who works on pixels. Safe for use by several threads; a picture is for one. */
public interface Kernel {

    /** The name under which people know it. */
    String name();

    /**
     * Decodes a file, upright however the camera was held. A grey image has one channel, and any other has red, green and blue.
     * Colour profiles are ignored.
     *
     * @param name for messages
     * @throws ImageException if it is no image, is damaged, or is too large
     */
    Picture decode(String name, byte[] encoded, Decoding decoding);

    /** Decodes a file at its full size, with 8 bits per sample. */
    default Picture decode(String name, byte[] encoded, long mostPixels) {
        return decode(name, encoded, new Decoding(mostPixels, false, 1, Layers.REFUSED));
    }

    /** Takes a copy of a raster. */
    Picture of(Raster raster);

    /** @throws IllegalStateException if OpenCV does not load, with the remedy */
    static Kernel load() {
        try {
            return OpenCvKernel.INSTANCE;
        } catch (LinkageError e) {
            throw new IllegalStateException(NativeArtifact.OPENCV.explain(e), e);
        }
    }
}
