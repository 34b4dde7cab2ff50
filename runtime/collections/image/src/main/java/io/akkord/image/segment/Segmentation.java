package io.akkord.image.segment;

import io.akkord.image.raster.Raster;

/** Represents an algorithm that divides an image into labeled segments. */
public sealed interface Segmentation {

    /** Segments an image deterministically, using all its bits. */
    Segments of(Raster raster);

    /**
     * Finds the connected components of non-black pixels, numbered in the row-major order of their first pixels.
     *
     * @param corners true for 8-connectivity, which includes diagonal neighbors, or false for 4-connectivity
     */
    record Components(boolean corners) implements Segmentation {
        @Override
        public Segments of(Raster raster) {
            return ConnectedComponents.of(raster, corners);
        }
    }

    /**
     * Applies watershed segmentation to the image's gradient, growing segments from flat regions until they meet.
     *
     * @param flat the largest gradient that counts as flat, in gray levels per pixel, where white is 255 at either depth
     * @param leastArea the minimum number of pixels in a flat region that starts a segment
     */
    record Watershed(double flat, int leastArea) implements Segmentation {
        /** Creates the settings, requiring a non-negative gradient and a positive area. */
        public Watershed {
            if (!(flat >= 0) || leastArea < 1) {
                throw new IllegalArgumentException(
                        "the gradient of flat parts is " + flat + " and their minimum area is " + leastArea
                                + "; use a gradient of 0 or more and an area of 1 or more");
            }
        }

        @Override
        public Segments of(Raster raster) {
            return Flooding.of(raster, flat, leastArea);
        }
    }

    /**
     * Divides an image into similarly sized SLIC superpixels that follow edges.
     *
     * @param side the approximate side length of a superpixel in pixels
     * @param compactness the weight of proximity relative to color; 10 is typical, and 40 produces nearly square
     *     segments
     */
    record Superpixels(int side, double compactness) implements Segmentation {
        /** Creates the settings, requiring a side of at least 2 and a positive compactness. */
        public Superpixels {
            if (side < 2 || !(compactness > 0)) {
                throw new IllegalArgumentException("the side of a superpixel is " + side + " and its compactness "
                        + compactness + "; use a side of 2 or more and a positive compactness");
            }
        }

        @Override
        public Segments of(Raster raster) {
            return new Slic(raster, side, compactness).segments();
        }
    }
}
