package io.akkord.image.segment;

import io.akkord.image.raster.Raster;
import java.util.Arrays;

/**
 * Holds the segment label of every pixel in an image.
 *
 * @param width the image width in pixels
 * @param height the image height in pixels
 * @param count the number of segments, which may be 0
 * @param labels the labels in row-major order, from 1 to {@code count}, with 0 for the background
 */
public record Segments(int width, int height, int count, int[] labels) {

    /** Returns the pixel count of each segment by label. Element 0 is the area of the background. */
    public int[] areas() {
        int[] areas = new int[count + 1];
        for (int label : labels) {
            areas[label]++;
        }
        return areas;
    }

    /** Returns the segment label at column {@code x} and row {@code y}, or 0 for the background. */
    public int label(int x, int y) {
        return labels[y * width + x];
    }

    /**
     * Returns a grayscale image that is white where a pixel's right or lower neighbor belongs to another segment, and
     * black elsewhere.
     */
    public Raster borders() {
        Raster borders = Raster.black(width, height, 1);
        for (int y = 0; y < height; y++) {
            for (int x = 0; x < width; x++) {
                int here = label(x, y);
                boolean ends =
                        (x + 1 < width && label(x + 1, y) != here) || (y + 1 < height && label(x, y + 1) != here);
                borders.pixels()[y * width + x] = (byte) (ends ? 255 : 0);
            }
        }
        return borders;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Segments that
                && width == that.width
                && height == that.height
                && count == that.count
                && Arrays.equals(labels, that.labels);
    }

    @Override
    public int hashCode() {
        return (width * 31 + height) * 31 + Arrays.hashCode(labels);
    }

    @Override
    public String toString() {
        return "Segments[" + width + "x" + height + ", " + count + "]";
    }
}
