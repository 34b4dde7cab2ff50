package io.akkord.image.raster;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Assigns a class to each pixel of an image. The pixels are run-length encoded, so the mask of a large photo is usually
 * small. Masks are equal if their contents are equal. The array is shared rather than copied, so do not modify it.
 *
 * @param width the width of the image in pixels
 * @param height the height of the image in pixels
 * @param classes the names of at most 256 classes, of which the first is the background
 * @param runs pairs of a class index and a number of consecutive pixels, in row-major order from the top left
 */
public record Mask(int width, int height, List<String> classes, int[] runs) {

    private static final int MOST_CLASSES = 256;

    /** Creates a mask, requiring runs that have valid classes and cover the image exactly. */
    public Mask {
        classes = List.copyOf(classes);
        boolean isValid = runs.length % 2 == 0 && classes.size() <= MOST_CLASSES;
        long covered = 0;
        for (int at = 0; isValid && at < runs.length; at += 2) {
            isValid = runs[at] >= 0 && runs[at] < classes.size() && runs[at + 1] > 0;
            covered += runs[at + 1];
        }
        if (!isValid || width < 1 || height < 1 || covered != (long) width * height) {
            throw new IllegalArgumentException("the runs do not describe a mask of " + width + " x " + height
                    + " pixels with " + classes.size() + " classes; give at most " + MOST_CLASSES
                    + " classes, and pairs of a class index and a length that cover each pixel once");
        }
    }

    /**
     * Returns the number of pixels that have a class.
     *
     * @throws IllegalArgumentException if the mask has no such class
     */
    public long area(String name) {
        if (!classes.contains(name)) {
            throw new IllegalArgumentException("the mask has no class \"" + name + "\"; use one of " + classes);
        }
        long area = 0;
        for (int at = 0; at < runs.length; at += 2) {
            area += classes.get(runs[at]).equals(name) ? runs[at + 1] : 0;
        }
        return area;
    }

    /** Returns a grayscale raster in which each pixel is the index of its class. */
    public Raster raster() {
        Raster raster = Raster.black(width, height, 1);
        int pixel = 0;
        for (int at = 0; at < runs.length; at += 2) {
            Arrays.fill(raster.pixels(), pixel, pixel + runs[at + 1], (byte) runs[at]);
            pixel += runs[at + 1];
        }
        return raster;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Mask that
                && width == that.width
                && classes.equals(that.classes)
                && Arrays.equals(runs, that.runs);
    }

    @Override
    public int hashCode() {
        return Objects.hash(width, classes, Arrays.hashCode(runs));
    }

    @Override
    public String toString() {
        return "Mask[" + width + "x" + height + ", " + classes + "]";
    }
}
