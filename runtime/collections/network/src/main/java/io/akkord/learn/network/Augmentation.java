package io.akkord.learn.network;

import io.akkord.api.StableHash;
import io.akkord.image.internal.kernel.Kernel;
import io.akkord.image.internal.kernel.Picture;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.Require;
import java.util.ArrayList;
import java.util.List;

/**
 * Randomly alters each training image every time it is used, so that a network learns to ignore such variations. The
 * alterations are {@link ImageStep}s, which use 256 intensity levels and fill areas outside the image with black.
 *
 * <pre>{@code
 * Augmentation augmentation = Augmentation.ofSamplesUpTo(1).withFlips().withShifts(2).withRotations(10);
 * }</pre>
 *
 * @param white the pixel value that represents white; black is 0
 * @param flips whether half of the images are mirrored horizontally
 * @param shift the maximum shift along each axis, in pixels
 * @param crop the minimum fraction of the height and width that a crop keeps
 * @param degrees the maximum rotation in either direction
 * @param brightness the maximum relative change in brightness
 */
public record Augmentation(double white, boolean flips, int shift, double crop, double degrees, double brightness) {
    private static final int WHITE = 255;

    private enum Draw {
        FLIP,
        RIGHT,
        DOWN,
        CROP,
        CROP_LEFT,
        CROP_TOP,
        ANGLE,
        BRIGHTNESS
    }

    /** Creates an augmentation, rejecting settings that are out of range. */
    public Augmentation {
        Require.positive("the pixel value of white", white);
        Require.that(shift >= 0 && shift <= 1000, "the shift", shift, "0 to 1000 pixels");
        Require.that(crop > 0 && crop <= 1, "the share that a crop keeps", crop, "one above 0, up to 1");
        Require.that(degrees >= 0 && degrees <= 180, "the angle", degrees, "0 to 180 degrees");
        Require.belowOne("the change of brightness", brightness);
    }

    /**
     * Creates an augmentation with no alterations enabled, for pixel values from 0 to {@code white}, such as 1 or 255.
     */
    public static Augmentation ofSamplesUpTo(double white) {
        return new Augmentation(white, false, 0, 1, 0, 0);
    }

    /** Returns a copy that mirrors each image horizontally with a probability of one half. */
    public Augmentation withFlips() {
        return new Augmentation(white, true, shift, crop, degrees, brightness);
    }

    /** Returns a copy that shifts images along each axis by up to the given number of pixels, from 0 to 1,000. */
    public Augmentation withShifts(int pixels) {
        return new Augmentation(white, flips, pixels, crop, degrees, brightness);
    }

    /**
     * Returns a copy that crops images to at least the given fraction of their height and width, and resizes them to
     * the original size.
     */
    public Augmentation withCrops(double leastShare) {
        return new Augmentation(white, flips, shift, leastShare, degrees, brightness);
    }

    /** Returns a copy that rotates images in either direction by up to the given angle, from 0 to 180 degrees. */
    public Augmentation withRotations(double mostDegrees) {
        return new Augmentation(white, flips, shift, crop, mostDegrees, brightness);
    }

    /** Returns a copy that raises or lowers the brightness by up to the given fraction, which must be less than 1. */
    public Augmentation withBrightness(double mostShare) {
        return new Augmentation(white, flips, shift, crop, degrees, mostShare);
    }

    static void requireImages(Layout layout) {
        List<Integer> shape = layout.shape();
        boolean isImage = shape.size() == 3 && (shape.get(0) == 1 || shape.get(0) == 3);
        Require.that(isImage, "the shape of a row", shape, "images to augment: 1 or 3 channels, height and width");
    }

    /** Changes the features in place. */
    void apply(Batch batch, List<Integer> shape) {
        for (int row = 0; row < batch.count(); row++) {
            // Dropout has the draws from 0 up.
            long seed = StableHash.draw(batch.seeds()[row], -1);
            int first = row * (int) Architecture.size(shape);
            Raster image = framed(batch.features(), first, shape);
            write(changed(image, steps(seed, shape.get(2), shape.get(1))), batch.features(), first);
        }
    }

    /** For an image of this size within its frame. */
    private List<ImageStep> steps(long seed, int width, int height) {
        List<ImageStep> steps = new ArrayList<>();
        steps.add(
                new ImageStep.Crop(upTo(2 * shift, seed, Draw.RIGHT), upTo(2 * shift, seed, Draw.DOWN), width, height));
        if (flips && upTo(1, seed, Draw.FLIP) == 1) {
            steps.add(new ImageStep.Flip(false));
        }
        if (degrees > 0) {
            steps.add(new ImageStep.Rotate(degrees * SeededRandom.signed(seed, Draw.ANGLE.ordinal())));
        }
        if (crop < 1) {
            double share = 1 - (1 - crop) * SeededRandom.uniform(seed, Draw.CROP.ordinal());
            int columns = (int) Math.ceil(width * share);
            int rows = (int) Math.ceil(height * share);
            int left = upTo(width - columns, seed, Draw.CROP_LEFT);
            steps.add(new ImageStep.Crop(left, upTo(height - rows, seed, Draw.CROP_TOP), columns, rows));
            steps.add(new ImageStep.Resize(width, height, ImageStep.Filter.LINEAR));
        }
        if (brightness > 0) {
            steps.add(new ImageStep.Brightness(1 + brightness * SeededRandom.signed(seed, Draw.BRIGHTNESS.ordinal())));
        }
        return steps;
    }

    private static int upTo(int most, long seed, Draw draw) {
        return StableHash.spread(StableHash.draw(seed, draw.ordinal()), most + 1);
    }

    private static Raster changed(Raster image, List<ImageStep> steps) {
        Picture picture = Kernel.load().of(image);
        try {
            for (ImageStep step : steps) {
                picture = picture.apply(step);
            }
            return picture.raster();
        } finally {
            picture.close();
        }
    }

    /** With a black frame as wide as the greatest shift, out of which a shift is a crop. */
    private Raster framed(float[] samples, int first, List<Integer> shape) {
        int channels = shape.get(0);
        Raster framed = Raster.black(shape.get(2) + 2 * shift, shape.get(1) + 2 * shift, channels);
        int at = first;
        for (int channel = 0; channel < channels; channel++) {
            for (int y = shift; y < framed.height() - shift; y++) {
                for (int x = shift; x < framed.width() - shift; x++) {
                    framed.pixels()[(y * framed.width() + x) * channels + channel] = level(samples[at++]);
                }
            }
        }
        return framed;
    }

    private byte level(float sample) {
        if (sample < 0 || sample > (float) white) {
            throw new LearnException("a pixel value is " + sample + ", but the augmentation is for 0 to " + white
                    + "; pass the actual maximum to ofSamplesUpTo, and scale images by Layer.scale(factor),"
                    + " not before");
        }
        return (byte) Math.round(sample * WHITE / white);
    }

    private void write(Raster image, float[] samples, int first) {
        int at = first;
        for (int channel = 0; channel < image.channels(); channel++) {
            for (int y = 0; y < image.height(); y++) {
                for (int x = 0; x < image.width(); x++) {
                    samples[at++] = (float) (image.sample(x, y, channel) * white / WHITE);
                }
            }
        }
    }
}
