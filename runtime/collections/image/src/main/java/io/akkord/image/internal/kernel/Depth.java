package io.akkord.image.internal.kernel;

import io.akkord.image.raster.Raster;
import java.util.Optional;

/** Lets one piece of code write rasters of 8 and of 16 bits per sample. */
final class Depth {

    private Depth() {}

    /** Returns a black raster with the bits and channels of another one. */
    static Raster blackLike(Raster like, int width, int height) {
        return black(width, height, like.channels(), like.bits());
    }

    static Raster black(int width, int height, int channels, int bits) {
        Raster black = Raster.black(width, height, channels);
        return bits == Byte.SIZE
                ? black
                : new Raster(width, height, channels, black.pixels(), Optional.of(new byte[black.pixels().length]));
    }

    /** Writes one sample, which must lie between 0 and the raster's white. */
    static void set(Raster raster, int at, int value) {
        if (raster.lowBytes().isPresent()) {
            raster.pixels()[at] = (byte) (value >> Byte.SIZE);
            raster.lowBytes().get()[at] = (byte) value;
        } else {
            raster.pixels()[at] = (byte) value;
        }
    }

    /** Returns the value that one step on the scale from 0 to 255 has in a raster, which is 1 or 257. */
    static int level(Raster raster) {
        return raster.white() / 255;
    }

    /** Returns a copy of the samples as unsigned numbers. */
    static short[] shorts(Raster raster) {
        short[] samples = new short[raster.pixels().length];
        for (int at = 0; at < samples.length; at++) {
            samples[at] = (short) raster.value(at);
        }
        return samples;
    }

    /** Returns the upper 8 bits of a raster. */
    static Raster upperBytes(Raster raster) {
        return new Raster(raster.width(), raster.height(), raster.channels(), raster.pixels());
    }

    /** Returns whether files of a format, named as for {@link Picture#encode}, can hold 16 bits per sample. */
    static boolean isKeptBy(String format) {
        return format.equals("png") || format.equals("tiff") || format.equals("tif");
    }
}
