package io.akkord.learn.data;

import io.akkord.image.Image;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import java.util.List;
import java.util.Optional;

/**
 * Converts between images and rows of features. A row stores pixel values from 0 to 1 in channel, height, width order.
 *
 * @param channels 1 for grayscale or 3 for RGB
 * @param height the image height in pixels
 * @param width the image width in pixels
 * @param imageBits the {@link Layout#imageBits()} of the model
 */
public record Pixels(int channels, int height, int width, Optional<Integer> imageBits) {

    private static final double WHITE = 255;

    /** Creates an image format that keeps all bits of an image. */
    public Pixels(int channels, int height, int width) {
        this(channels, height, width, Optional.empty());
    }

    /** Creates an image format, requiring 1 or 3 channels and positive dimensions. */
    public Pixels {
        if (imageBits.orElse(Byte.SIZE) != Byte.SIZE) {
            throw new LearnException("images cannot be limited to " + imageBits.get() + " bits; give 8, or nothing");
        }
        if ((channels != 1 && channels != 3) || height < 1 || width < 1) {
            throw new LearnException("images cannot have " + channels + " channels of " + width + " x " + height
                    + " pixels; give 1 or 3 channels, and sides of 1 or more");
        }
    }

    /**
     * Returns the image format that a layout describes.
     *
     * @throws LearnException if the layout does not consist of unnamed pixels with the channels first
     */
    public static Pixels of(Layout layout) {
        List<Integer> shape = layout.shape();
        if (shape.size() != 3 || !layout.texts().isEmpty()) {
            throw new LearnException(
                    "rows of the shape " + shape + " are not images, which have channels, height and width");
        }
        if (!layout.names().isEmpty()) {
            throw new LearnException("the pixels are columns such as \"" + layout.name(0)
                    + "\", in a range that is not known; provide a table with these columns");
        }
        if (shape.get(0) > 3 && (shape.get(2) == 1 || shape.get(2) == 3)) {
            throw new LearnException("rows of the shape " + shape
                    + " have their channels last; put the channels first, or call withImages(...) of an ONNX model");
        }
        return new Pixels(shape.get(0), shape.get(1), shape.get(2), layout.imageBits());
    }

    /** Returns the layout of rows in this image format. */
    public Layout layout() {
        return Layout.ofShape(channels, height, width);
    }

    /**
     * Converts an image of this size to a row. A grayscale image is repeated in every channel, and a color image becomes
     * gray if the format has one channel.
     *
     * @throws LearnException if the image has another size; {@code Model.predict(Image)} resizes it as the model requires
     */
    public double[] row(Raster image) {
        if (image.width() != width || image.height() != height) {
            throw new LearnException(
                    "the image has " + image.width() + " x " + image.height() + " pixels, but a row has "
                            + width + " x " + height
                            + "; call model.predict(Image), which resizes an image as the model requires");
        }
        Raster fitting = image.channels() > channels ? Image.of("", image).raster(new ImageStep.Grey()) : image;
        int dropped = fitting.bits() - imageBits.orElse(fitting.bits());
        double white = (1 << (fitting.bits() - dropped)) - 1;
        double[] row = new double[channels * height * width];
        int at = 0;
        for (int channel = 0; channel < channels; channel++) {
            int source = channel % fitting.channels();
            for (int y = 0; y < height; y++) {
                for (int x = 0; x < width; x++) {
                    row[at++] = (fitting.value(x, y, source) >> dropped) / white;
                }
            }
        }
        return row;
    }

    /**
     * Converts a row to an image with 256 levels per channel.
     *
     * @throws LearnException if a value is outside the range 0 to 1
     */
    public Raster image(double[] row) {
        byte[] samples = new byte[row.length];
        for (int at = 0; at < row.length; at++) {
            if (!(row[at] >= 0 && row[at] <= 1)) {
                throw new LearnException("a pixel is " + row[at]
                        + "; use pixel values from 0 to 1, and scale only after extracting image features");
            }
            samples[at % (height * width) * channels + at / (height * width)] = (byte) Math.round(row[at] * WHITE);
        }
        return new Raster(width, height, channels, samples);
    }
}
