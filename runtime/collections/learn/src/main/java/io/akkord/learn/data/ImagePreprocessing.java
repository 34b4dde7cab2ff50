package io.akkord.learn.data;

import java.util.List;

/**
 * Describes how images are prepared for a pretrained network. Each image is resized, its pixel values are scaled to the
 * range 0 to 1, and each value is normalized to {@code (value - mean) / deviation}.
 *
 * @param width the width of the network's input, from 1 to 8,192 pixels
 * @param height the height of the network's input, from 1 to 8,192 pixels
 * @param shorterSide the length of the shorter side before the center crop, or 0 to stretch the entire image
 * @param means one mean for all channels, or one each for red, green and blue
 * @param deviations one positive standard deviation per mean
 */
public record ImagePreprocessing(int width, int height, int shorterSide, List<Double> means, List<Double> deviations) {

    private static final int IMAGENET_CROP = 224;
    private static final double IMAGENET_RESIZE = 256;
    private static final int LONGEST_SIDE = 8192;

    /** Creates preprocessing settings, rejecting invalid sizes and normalization values. */
    public ImagePreprocessing {
        means = List.copyOf(means);
        deviations = List.copyOf(deviations);
        if (Math.min(width, height) < 1 || Math.max(width, height) > LONGEST_SIDE) {
            throw new LearnException(
                    "images cannot have " + width + " x " + height + " pixels; give sides of 1 to " + LONGEST_SIDE);
        }
        if (shorterSide != 0 && shorterSide < Math.max(width, height)) {
            throw new LearnException(
                    width + " x " + height + " pixels cannot be cropped from an image whose shorter side is "
                            + shorterSide + "; resize it to " + Math.max(width, height) + " or more");
        }
        if ((means.size() != 1 && means.size() != 3)
                || deviations.size() != means.size()
                || !means.stream().allMatch(Double::isFinite)
                || !deviations.stream().allMatch(each -> each > 0 && Double.isFinite(each))) {
            throw new LearnException("the means are " + means + " and the deviations are " + deviations
                    + "; give one or three finite numbers for both, with deviations above 0");
        }
    }

    /**
     * Returns torchvision's ImageNet preprocessing, which resizes the shorter side to 256 pixels, crops the central 224
     * x 224 pixels, and normalizes with ImageNet's statistics.
     */
    public static ImagePreprocessing imageNet() {
        return imageNet(IMAGENET_CROP, IMAGENET_CROP);
    }

    /**
     * Returns ImageNet preprocessing for another crop size. The shorter side is resized in the same proportion as in
     * {@link #imageNet()}.
     */
    public static ImagePreprocessing imageNet(int width, int height) {
        return stretched(width, height)
                .withResize((int) Math.round(Math.max(width, height) * IMAGENET_RESIZE / IMAGENET_CROP))
                .withNormalisation(List.of(0.485, 0.456, 0.406), List.of(0.229, 0.224, 0.225));
    }

    /**
     * Returns preprocessing that stretches the entire image to the given size and leaves pixel values between 0 and 1.
     */
    public static ImagePreprocessing stretched(int width, int height) {
        return new ImagePreprocessing(width, height, 0, List.of(0.0), List.of(1.0));
    }

    /**
     * Returns a copy that resizes the shorter side to the given length and crops the center. A length of 0 stretches
     * the entire image instead.
     */
    public ImagePreprocessing withResize(int pixels) {
        return new ImagePreprocessing(width, height, pixels, means, deviations);
    }

    /**
     * Returns a copy with the given means and standard deviations. Pass one value for all channels, or three in RGB
     * order.
     */
    public ImagePreprocessing withNormalisation(List<Double> mean, List<Double> deviation) {
        return new ImagePreprocessing(width, height, shorterSide, mean, deviation);
    }
}
