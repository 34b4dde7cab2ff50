package io.akkord.learn.onnx.internal;

import io.akkord.image.raster.Raster;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Tensor;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns rows of {@link Pixels}, or rasters, into what the input of a pretrained network takes. */
public record ImageInput(Pixels pixels, boolean hasChannelsLast, Tensor.Type type, ImagePreprocessing preprocessing) {

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    private static final VarHandle SHORTS =
            MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.nativeOrder());

    /** @param axes those that the file declares for one row, with -1 for an open one */
    public static ImageInput of(List<Integer> axes, Tensor.Type type, ImagePreprocessing wanted) {
        if (!isImage(axes)) {
            throw new LearnException(
                    "the ONNX model takes rows of the shape " + axes
                            + ", which are not images; give a model with 1 or 3 channels before or after the height and the width");
        }
        boolean isLast = !isChannels(axes.getFirst());
        ImageInput input = new ImageInput(
                new Pixels(axes.get(isLast ? 2 : 0), wanted.height(), wanted.width()),
                isLast,
                type,
                withRangeOf(type, wanted));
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

    private static ImagePreprocessing withRangeOf(Tensor.Type type, ImagePreprocessing wanted) {
        if (type.isFloating() || wanted.range().isPresent()) {
            return wanted;
        }
        if (normalises(wanted)) {
            throw new LearnException("the ONNX model takes pixels of the type " + type
                    + ", which cannot hold normalized values; leave the normalization out, or give a range");
        }
        return type == Tensor.Type.INT8 ? wanted.withRange(-128, 127) : wanted.withRange(0, 255);
    }

    static boolean normalises(ImagePreprocessing images) {
        return images.means().stream().anyMatch(mean -> mean != 0)
                || images.deviations().stream().anyMatch(deviation -> deviation != 1);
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
        return axes.size() == 3 && (isChannels(axes.getFirst()) || isChannels(axes.get(2)));
    }

    private static boolean isChannels(int length) {
        return length == 1 || length == 3;
    }

    List<Integer> shape() {
        return hasChannelsLast
                ? List.of(pixels.height(), pixels.width(), pixels.channels())
                : pixels.layout().shape();
    }

    /** How one color reaches the input: where its first value goes, and what a fraction of white becomes. */
    private record Channel(int first, double black, double span, double mean, double deviation, boolean rounds) {
        double valueOf(double fraction) {
            double value = (black + fraction * span - mean) / deviation;
            return rounds ? Math.rint(value) : value;
        }
    }

    private Channel channel(int colour) {
        boolean isBgr = preprocessing.channelOrder().equals(Optional.of(ImagePreprocessing.ChannelOrder.BGR));
        int position = isBgr ? pixels.channels() - 1 - colour : colour;
        ImagePreprocessing.Range range = preprocessing.range().orElse(new ImagePreprocessing.Range(0, 1));
        int index = colour % preprocessing.means().size();
        return new Channel(
                hasChannelsLast ? position : position * area(),
                range.black(),
                range.white() - range.black(),
                preprocessing.means().get(index),
                preprocessing.deviations().get(index),
                !type.isFloating());
    }

    private int area() {
        return pixels.height() * pixels.width();
    }

    private int stride() {
        return hasChannelsLast ? pixels.channels() : 1;
    }

    Rows normalised(Rows rows) {
        int area = area();
        int stride = stride();
        double[] all = Rows.allocate(rows.count(), rows.width());
        for (int colour = 0; colour < pixels.channels(); colour++) {
            Channel channel = channel(colour);
            for (int row = 0; row < rows.count(); row++) {
                for (int pixel = 0; pixel < area; pixel++) {
                    all[row * rows.width() + channel.first + pixel * stride] =
                            channel.valueOf(checked(rows.at(row, colour * area + pixel)));
                }
            }
        }
        return Rows.of(rows.count(), rows.width(), all);
    }

    /** Returns a batch of the given length, in which the last image fills the remaining places. */
    public Tensor tensor(List<Raster> images, int length) {
        int width = pixels.channels() * area();
        int size = Tensor.of(new float[1], 1).as(type).bytes().length;
        byte[] all = new byte[Math.multiplyExact(length, Math.multiplyExact(width, size))];
        for (int i = 0; i < length; i++) {
            for (int colour = 0; colour < pixels.channels(); colour++) {
                fill(images.get(Math.min(i, images.size() - 1)), colour, all, i * width, size);
            }
        }
        return new Tensor(
                type, Stream.concat(Stream.of(length), shape().stream()).toList(), all, List.of());
    }

    /** Each level is converted once, and its bytes are then copied to the pixels that have it. */
    private void fill(Raster image, int colour, byte[] all, int offset, int size) {
        Channel channel = channel(colour);
        double[] values = new double[image.white() + 1];
        Arrays.setAll(values, level -> channel.valueOf((double) level / image.white()));
        byte[] levels = Tensor.of(values, values.length).as(type).bytes();
        byte[] high = image.pixels();
        byte[] low = image.lowBytes().orElse(null);
        int step = image.channels();
        int stride = stride() * size;
        for (int from = colour % step, to = (offset + channel.first) * size;
                from < high.length;
                from += step, to += stride) {
            int level = low == null ? high[from] & 0xff : (high[from] & 0xff) << Byte.SIZE | (low[from] & 0xff);
            if (size == Integer.BYTES) {
                INTS.set(all, to, (int) INTS.get(levels, level * Integer.BYTES));
            } else if (size == Short.BYTES) {
                SHORTS.set(all, to, (short) SHORTS.get(levels, level * Short.BYTES));
            } else {
                System.arraycopy(levels, level * size, all, to, size);
            }
        }
    }

    private static double checked(double sample) {
        if (!(sample >= 0 && sample <= 1)) {
            throw new LearnException(
                    "a pixel is " + sample + "; use pixel values from 0 to 1, which the model normalizes itself");
        }
        return sample;
    }
}
