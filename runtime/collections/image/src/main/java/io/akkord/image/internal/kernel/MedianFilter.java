package io.akkord.image.internal.kernel;

import io.akkord.image.raster.Raster;

/**
 * Computes medians with a histogram that slides along each row (Huang and others 1979), because OpenCV has only small
 * squares for 16 bits. Beyond the border lies its copy.
 */
final class MedianFilter {

    private final Raster raster;
    private final int radius;
    private final int[] counts;
    /** The sums of 256 neighbouring counts each, which shorten the search. */
    private final int[] groups = new int[256];

    private MedianFilter(Raster raster, int radius) {
        this.raster = raster;
        this.radius = radius;
        this.counts = new int[raster.white() + 1];
    }

    static Raster of(Raster raster, int radius) {
        MedianFilter filter = new MedianFilter(raster, radius);
        Raster to = Depth.blackLike(raster, raster.width(), raster.height());
        for (int y = 0; y < raster.height(); y++) {
            for (int channel = 0; channel < raster.channels(); channel++) {
                filter.row(y, channel, to);
            }
        }
        return to;
    }

    /** The histogram is empty before and after each row. */
    private void row(int y, int channel, Raster to) {
        for (int x = -radius; x < radius; x++) {
            count(x, y, channel, 1);
        }
        for (int x = 0; x < raster.width(); x++) {
            count(x + radius, y, channel, 1);
            Depth.set(to, (y * raster.width() + x) * raster.channels() + channel, median());
            count(x - radius, y, channel, -1);
        }
        for (int x = -radius; x < radius; x++) {
            count(raster.width() + x, y, channel, -1);
        }
    }

    /** Adds one column of the square to the histogram, or removes it. */
    private void count(int x, int y, int channel, int change) {
        int column = Math.max(0, Math.min(raster.width() - 1, x));
        for (int row = y - radius; row <= y + radius; row++) {
            int value = raster.value(column, Math.max(0, Math.min(raster.height() - 1, row)), channel);
            counts[value] += change;
            groups[value >> Byte.SIZE] += change;
        }
    }

    private int median() {
        int darker = (2 * radius + 1) * (2 * radius + 1) / 2;
        int group = 0;
        while (groups[group] <= darker) {
            darker -= groups[group++];
        }
        int value = group << Byte.SIZE;
        while (counts[value] <= darker) {
            darker -= counts[value++];
        }
        return value;
    }
}
