package io.akkord.learn.convert;

import io.akkord.image.raster.Raster;
import io.akkord.learn.data.Pixels;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Resizes the shorter side of an image and crops its centre, with the geometry and the filter of torchvision's {@code Resize} and
 * {@code CenterCrop}. The filter is a triangle that widens as the image shrinks. The steps of the image library have no such filter,
 * and networks are sensitive to the difference. Only the pixels within the crop are computed.
 */
final class CentreCrop {

    /** The old samples along one axis that make up a new one. */
    private record Window(int first, double[] weights) {

        byte mean(byte[] samples, int offset, int stride) {
            double sum = 0;
            for (int i = 0; i < weights.length; i++) {
                sum += weights[i] * (samples[offset + (first + i) * stride] & 0xff);
            }
            return (byte) Math.round(sum);
        }
    }

    private CentreCrop() {}

    static Raster of(Raster image, int shorterSide, Pixels crop) {
        int shorter = Math.min(image.width(), image.height());
        List<Window> across = windows(image.width(), (long) shorterSide * image.width() / shorter, crop.width());
        List<Window> down = windows(image.height(), (long) shorterSide * image.height() / shorter, crop.height());
        int channels = image.channels();
        int line = crop.width() * channels;
        int top = down.get(0).first;
        Window bottom = down.get(down.size() - 1);
        byte[] narrowed = new byte[(bottom.first + bottom.weights.length - top) * line];
        for (int at = 0; at < narrowed.length; at++) {
            int offset = (top + at / line) * image.width() * channels + at % channels;
            narrowed[at] = across.get(at % line / channels).mean(image.pixels(), offset, channels);
        }
        byte[] cropped = new byte[crop.height() * line];
        for (int at = 0; at < cropped.length; at++) {
            cropped[at] = down.get(at / line).mean(narrowed, at % line - top * line, line);
        }
        return new Raster(crop.width(), crop.height(), channels, cropped);
    }

    private static List<Window> windows(int length, long resized, int kept) {
        double scale = (double) length / resized;
        double margin = Math.rint((resized - kept) / 2.0);
        return IntStream.range(0, kept)
                .mapToObj(i -> window((margin + i + 0.5) * scale, Math.max(1, scale), length))
                .toList();
    }

    private static Window window(double centre, double radius, int length) {
        int first = (int) Math.max(0, Math.round(centre - radius));
        int end = (int) Math.min(length, Math.round(centre + radius));
        double[] weights = IntStream.range(first, end)
                .mapToDouble(old -> Math.max(0, radius - Math.abs(old + 0.5 - centre)))
                .toArray();
        double sum = DoubleStream.of(weights).reduce(0, Double::sum);
        return new Window(
                first, DoubleStream.of(weights).map(weight -> weight / sum).toArray());
    }
}
