package io.akkord.image.raster;

import java.util.Arrays;

/**
 * Holds an image in memory in row-major order from the top left, with the channels of each pixel interleaved. Each byte
 * is an unsigned value from 0 (black) to 255.
 *
 * <p>Rasters are equal if their dimensions and pixels are equal. Arrays are shared rather than copied, so do not modify
 * them.
 *
 * @param width the width in pixels, at least 1
 * @param height the height in pixels, at least 1
 * @param channels 1 for grayscale or 3 for RGB
 * @param pixels exactly {@code width * height * channels} values
 */
public record Raster(int width, int height, int channels, byte[] pixels) {

    /**
     * Creates a raster without copying its pixels.
     *
     * @throws IllegalArgumentException if the dimensions are invalid or do not match the array
     */
    public Raster {
        length(width, height, channels);
        if ((long) width * height * channels != pixels.length) {
            throw new IllegalArgumentException(
                    name(width, height, channels) + " does not match its " + pixels.length + " samples");
        }
    }

    /** Creates a black raster with the given dimensions. */
    public static Raster black(int width, int height, int channels) {
        return new Raster(width, height, channels, new byte[length(width, height, channels)]);
    }

    /** Returns the value, from 0 to 255, of one channel at column {@code x} and row {@code y}. */
    public int sample(int x, int y, int channel) {
        return pixels[(y * width + x) * channels + channel] & 0xff;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Raster that
                && width == that.width
                && height == that.height
                && channels == that.channels
                && Arrays.equals(pixels, that.pixels);
    }

    @Override
    public int hashCode() {
        return ((width * 31 + height) * 31 + channels) * 31 + Arrays.hashCode(pixels);
    }

    /** Returns the dimensions, such as {@code Raster[512x384x3]}. */
    @Override
    public String toString() {
        return name(width, height, channels);
    }

    private static int length(int width, int height, int channels) {
        if (width < 1 || height < 1 || (channels != 1 && channels != 3)) {
            throw new IllegalArgumentException(
                    name(width, height, channels) + " must have a width, a height, and 1 or 3 channels");
        }
        if ((long) width * height > Integer.MAX_VALUE / channels) {
            throw new IllegalArgumentException(name(width, height, channels) + " is too large for one array");
        }
        return width * height * channels;
    }

    private static String name(int width, int height, int channels) {
        return "Raster[" + width + "x" + height + "x" + channels + "]";
    }
}
