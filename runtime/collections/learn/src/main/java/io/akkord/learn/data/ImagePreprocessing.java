package io.akkord.learn.data;

import java.util.List;

/**
 * How a pretrained network wants its images. An image is brought to this size, its samples are scaled to lie between 0 and 1, and
 * each sample becomes {@code (sample - mean) / deviation}.
 *
 * @param shorterSide the length to which the shorter side is resized before the centre is cropped; 0 if the whole image is stretched
 * @param means one for all channels, or one each for red, green and blue
 * @param deviations as many as there are means
 */
public record ImagePreprocessing(int width, int height, int shorterSide, List<Double> means, List<Double> deviations) {

    private static final int IMAGENET_CROP = 224;
    private static final double IMAGENET_RESIZE = 256;
    private static final int LONGEST_SIDE = 8192;

    public ImagePreprocessing {
        means = List.copyOf(means);
        deviations = List.copyOf(deviations);
        if (Math.min(width, height) < 1 || Math.max(width, height) > LONGEST_SIDE) {
            throw new LearnException(
                    "images are to have " + width + " x " + height + " pixels; give sides of 1 to " + LONGEST_SIDE);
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

    /** Resizes the shorter side to 256, crops 224 x 224 pixels, and normalises by ImageNet's statistics, as torchvision does. */
    public static ImagePreprocessing imageNet() {
        return imageNet(IMAGENET_CROP, IMAGENET_CROP);
    }

    /** Does the same for another size of the crop. The shorter side is resized in the same proportion to it. */
    public static ImagePreprocessing imageNet(int width, int height) {
        return stretched(width, height)
                .withResize((int) Math.round(Math.max(width, height) * IMAGENET_RESIZE / IMAGENET_CROP))
                .withNormalisation(List.of(0.485, 0.456, 0.406), List.of(0.229, 0.224, 0.225));
    }

    /** Stretches the whole image to this size, and leaves its samples between 0 and 1. */
    public static ImagePreprocessing stretched(int width, int height) {
        return new ImagePreprocessing(width, height, 0, List.of(0.0), List.of(1.0));
    }

    /** Resizes the shorter side to so many pixels and crops the centre. With 0, the whole image is stretched instead. */
    public ImagePreprocessing withResize(int pixels) {
        return new ImagePreprocessing(width, height, pixels, means, deviations);
    }

    public ImagePreprocessing withNormalisation(List<Double> mean, List<Double> deviation) {
        return new ImagePreprocessing(width, height, shorterSide, mean, deviation);
    }
}
