package io.akkord.image.feature;

import io.akkord.image.raster.Raster;

/**
 * Describes an entire image as a feature vector for comparison or machine learning. Images with equal dimensions and
 * channels produce vectors of equal length.
 */
public sealed interface Feature {

    /** Computes the feature vector of an image deterministically, using all its bits. */
    float[] of(Raster raster);

    /**
     * Computes one intensity histogram per channel, normalizes each to a sum of 1, and concatenates the histograms.
     *
     * @param bins the number of equally wide bins per channel, which span black to white at either depth
     */
    record Histogram(int bins) implements Feature {
        /** Creates a descriptor, requiring 1 to 256 bins. */
        public Histogram {
            if (bins < 1 || bins > 256) {
                throw new IllegalArgumentException("the number of bins is " + bins + "; use 1 to 256");
            }
        }

        @Override
        public float[] of(Raster raster) {
            int[] counts = new int[bins * raster.channels()];
            for (int at = 0; at < raster.pixels().length; at++) {
                int bin = raster.value(at) * bins / (raster.white() + 1);
                counts[at % raster.channels() * bins + bin]++;
            }
            double pixels = (double) raster.width() * raster.height();
            float[] histogram = new float[counts.length];
            for (int i = 0; i < counts.length; i++) {
                histogram[i] = (float) (counts[i] / pixels);
            }
            return histogram;
        }
    }

    /**
     * Computes histograms of oriented gradients (Dalal and Triggs, 2005), using the channel with the strongest gradient
     * at each pixel.
     *
     * @param cell the side length of a cell in pixels; leftover pixels at the right and bottom are ignored
     * @param block the side length of a normalization block, in cells
     * @param orientations the number of orientation bins over 180 degrees
     */
    record Hog(int cell, int block, int orientations) implements Feature {

        /** Specifies cells of 8 x 8 pixels, blocks of 2 x 2 cells, and 9 orientations. */
        public static final Hog DEFAULT = new Hog(8, 2, 9);

        /**
         * Same as {@link #DEFAULT}. Code that is stored with graphs links to this name.
         *
         * @hidden
         */
        public static final Hog USUAL = DEFAULT;

        /** Creates a descriptor, requiring all parameters to be positive. */
        public Hog {
            if (cell < 1 || block < 1 || orientations < 1) {
                throw new IllegalArgumentException("cells of " + cell + " pixels, blocks of " + block + " cells and "
                        + orientations + " orientations are given; each must be 1 or more");
            }
        }

        @Override
        public float[] of(Raster raster) {
            return new GradientHistograms(raster, this).blocks();
        }
    }
}
