package io.akkord.learn.onnx.internal;

import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Turns rows of {@link Pixels} into what the input of a pretrained network takes. */
public record ImageInput(Pixels pixels, boolean hasChannelsLast, ImagePreprocessing preprocessing) {

    /** @param axes those that the file declares for one row, with -1 for an open one */
    static ImageInput of(List<Integer> axes, ImagePreprocessing wanted) {
        if (!isImage(axes)) {
            throw new LearnException(
                    "the ONNX model takes rows of the shape " + axes
                            + ", which are not images; give a model with 1 or 3 channels before or after the height and the width");
        }
        boolean isLast = !isChannels(axes.get(0));
        ImageInput input =
                new ImageInput(new Pixels(axes.get(isLast ? 2 : 0), wanted.height(), wanted.width()), isLast, wanted);
        if (IntStream.range(0, axes.size())
                .anyMatch(i ->
                        axes.get(i) > 0 && !axes.get(i).equals(input.shape().get(i)))) {
            throw new LearnException("the ONNX model takes images of the shape " + axes
                    + ", but the preprocessing gives " + input.shape() + "; give it the size of the model");
        }
        if (wanted.means().size() > input.pixels.channels()) {
            throw new LearnException("the ONNX model expects grayscale images; give one mean and one deviation");
        }
        return input;
    }

    /** Returns the size of the images that rows of this shape hold with their channels first or last, if they hold any. */
    public static Optional<Pixels> pixelsOf(List<Integer> shape) {
        if (!isImage(shape)) {
            return Optional.empty();
        }
        return Optional.of(
                isChannels(shape.get(0))
                        ? new Pixels(shape.get(0), shape.get(1), shape.get(2))
                        : new Pixels(shape.get(2), shape.get(0), shape.get(1)));
    }

    /** Gives the open sides of an image the length that is usual for ImageNet. */
    static List<Integer> withUsualSides(List<Integer> axes) {
        int usual = ImagePreprocessing.imageNet().width();
        return isImage(axes)
                ? axes.stream().map(length -> length < 0 ? usual : length).toList()
                : axes;
    }

    private static boolean isImage(List<Integer> axes) {
        return axes.size() == 3 && (isChannels(axes.get(0)) || isChannels(axes.get(2)));
    }

    private static boolean isChannels(int length) {
        return length == 1 || length == 3;
    }

    List<Integer> shape() {
        return hasChannelsLast
                ? List.of(pixels.height(), pixels.width(), pixels.channels())
                : pixels.layout().shape();
    }

    Rows normalised(Rows rows) {
        int area = pixels.height() * pixels.width();
        int channels = pixels.channels();
        double[] all = Rows.allocate(rows.count(), rows.width());
        for (int channel = 0; channel < channels; channel++) {
            double mean =
                    preprocessing.means().get(channel % preprocessing.means().size());
            double deviation = preprocessing
                    .deviations()
                    .get(channel % preprocessing.means().size());
            for (int row = 0; row < rows.count(); row++) {
                for (int pixel = 0; pixel < area; pixel++) {
                    int from = channel * area + pixel;
                    int to = hasChannelsLast ? pixel * channels + channel : from;
                    all[row * rows.width() + to] = (checked(rows.at(row, from)) - mean) / deviation;
                }
            }
        }
        return Rows.of(rows.count(), rows.width(), all);
    }

    private static double checked(double sample) {
        if (!(sample >= 0 && sample <= 1)) {
            throw new LearnException(
                    "a pixel is " + sample + "; use pixel values from 0 to 1, which the model normalizes itself");
        }
        return sample;
    }
}
