package io.akkord.image.raster;

import java.util.Arrays;
import java.util.Optional;

/**
 * Holds an image in memory in row-major order from the top left, with the channels of each pixel interleaved. Each byte
 * of {@link #pixels()} is an unsigned value from 0 (black) to 255. A raster with 16 bits per sample has the upper bytes
 * there, and {@link #value} returns its full values.
 *
 * <p>Rasters are equal if their dimensions and samples are equal. Arrays are shared rather than copied, so do not modify
 * them.
 *
 * @param width the width in pixels, at least 1
 * @param height the height in pixels, at least 1
 * @param channels 1 for grayscale or 3 for RGB
 * @param pixels exactly {@code width * height * channels} values
 * @param lowBytes the lower byte of each sample, if the raster has 16 bits per sample
 */
public record Raster(int width, int height, int channels, byte[] pixels, Optional<byte[]> lowBytes) {

    /**
     * Creates a raster without copying its samples.
     *
     * @throws IllegalArgumentException if the dimensions are invalid or do not match the arrays
     */
    public Raster {
        int length = length(width, height, channels);
        int given = pixels.length == length ? lowBytes.orElse(pixels).length : pixels.length;
        if (given != length) {
            throw new IllegalArgumentException(
                    name(width, height, channels) + " does not match its " + given + " samples");
        }
    }

    /**
     * Creates a raster with 8 bits per sample, without copying its pixels.
     *
     * @throws IllegalArgumentException if the dimensions are invalid or do not match the array
     */
    public Raster(int width, int height, int channels, byte[] pixels) {
        this(width, height, channels, pixels, Optional.empty());
    }

    /** Creates a raster with 16 bits per sample from a copy of unsigned values. */
    public static Raster of16Bits(int width, int height, int channels, short[] samples) {
        byte[] high = new byte[samples.length];
        byte[] low = new byte[samples.length];
        for (int at = 0; at < samples.length; at++) {
            high[at] = (byte) (samples[at] >> Byte.SIZE);
            low[at] = (byte) samples[at];
        }
        return new Raster(width, height, channels, high, Optional.of(low));
    }

    /** Creates a black raster with the given dimensions. */
    public static Raster black(int width, int height, int channels) {
        return new Raster(width, height, channels, new byte[length(width, height, channels)]);
    }

    /** Returns the value, from 0 to 255, of one channel at column {@code x} and row {@code y}. */
    public int sample(int x, int y, int channel) {
        return pixels[(y * width + x) * channels + channel] & 0xff;
    }

    /** Returns the number of bits per sample, which is 8 or 16. */
    public int bits() {
        return lowBytes.isPresent() ? Short.SIZE : Byte.SIZE;
    }

    /** Returns the largest possible {@link #value}, which is 255 or 65,535. */
    public int white() {
        return (1 << bits()) - 1;
    }

    /** Returns one channel of a pixel with all its {@link #bits()}, from 0 to 255 or from 0 to 65,535. */
    public int value(int x, int y, int channel) {
        return value((y * width + x) * channels + channel);
    }

    /** Returns the sample at an index of {@link #pixels()} with all its {@link #bits()}. */
    public int value(int at) {
        int high = pixels[at] & 0xff;
        return lowBytes.isPresent() ? high << Byte.SIZE | (lowBytes.get()[at] & 0xff) : high;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Raster that
                && width == that.width
                && height == that.height
                && channels == that.channels
                && Arrays.equals(pixels, that.pixels)
                && Arrays.equals(lowBytes.orElse(null), that.lowBytes.orElse(null));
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
