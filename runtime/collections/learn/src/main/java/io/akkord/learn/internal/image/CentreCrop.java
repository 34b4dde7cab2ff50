package io.akkord.learn.internal.image;

import io.akkord.image.raster.Raster;
import java.util.stream.IntStream;

/**
 * Resizes the shorter side of an image and crops its centre, with the geometry and the filter of torchvision's {@code Resize} and
 * {@code CenterCrop}. The filter is a triangle that widens as the image shrinks. The steps of the image library have no such filter,
 * and networks are sensitive to the difference. Only the pixels within the crop are computed.
 */
final class CentreCrop {

    /** The old samples along one axis that make up a new one. */
    private record Window(int first, double[] weights) {

        short mean(short[] samples, int offset, int stride) {
            double sum = 0;
            for (int i = 0; i < weights.length; i++) {
                sum += weights[i] * (samples[offset + (first + i) * stride] & 0xffff);
            }
            return (short) Math.round(sum);
        }
    }

    private CentreCrop() {}

    static Raster of(Raster image, Placement placement, int width, int height) {
        Window[] across = windows(image.width(), placement.width(), -placement.left(), width);
        Window[] down = windows(image.height(), placement.height(), -placement.top(), height);
        int channels = image.channels();
        int line = width * channels;
        int top = down[0].first;
        int bottom = down[height - 1].first + down[height - 1].weights.length;
        short[] row = new short[image.width() * channels];
        short[] narrowed = new short[(bottom - top) * line];
        for (int y = top, at = 0; y < bottom; y++) {
            copyRow(image, y, row);
            for (Window window : across) {
                for (int channel = 0; channel < channels; channel++) {
                    narrowed[at++] = window.mean(row, channel, channels);
                }
            }
        }
        short[] cropped = new short[height * line];
        for (int y = 0; y < height; y++) {
            for (int x = 0; x < line; x++) {
                cropped[y * line + x] = down[y].mean(narrowed, x - top * line, line);
            }
        }
        if (image.bits() > Byte.SIZE) {
            return Raster.of16Bits(width, height, channels, cropped);
        }
        Raster result = Raster.black(width, height, channels);
        for (int at = 0; at < cropped.length; at++) {
            result.pixels()[at] = (byte) cropped[at];
        }
        return result;
    }

    private static void copyRow(Raster image, int y, short[] row) {
        for (int at = 0; at < row.length; at++) {
            row[at] = (short) (image.pixels()[y * row.length + at] & 0xff);
        }
        image.lowBytes().ifPresent(low -> {
            for (int at = 0; at < row.length; at++) {
                row[at] = (short) (row[at] << Byte.SIZE | (low[y * row.length + at] & 0xff));
            }
        });
    }

    private static Window[] windows(int length, long resized, long margin, int kept) {
        double scale = (double) length / resized;
        return IntStream.range(0, kept)
                .mapToObj(i -> window((margin + i + 0.5) * scale, Math.max(1, scale), length))
                .toArray(Window[]::new);
    }

    private static Window window(double centre, double radius, int length) {
        int first = (int) Math.max(0, Math.round(centre - radius));
        int end = (int) Math.min(length, Math.round(centre + radius));
        double[] weights = new double[end - first];
        double sum = 0;
        for (int i = 0; i < weights.length; i++) {
            weights[i] = Math.max(0, radius - Math.abs(first + i + 0.5 - centre));
            sum += weights[i];
        }
        for (int i = 0; i < weights.length; i++) {
            weights[i] /= sum;
        }
        return new Window(first, weights);
    }
}
