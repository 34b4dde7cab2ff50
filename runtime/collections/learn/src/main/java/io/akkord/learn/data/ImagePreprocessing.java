package io.akkord.learn.data;

import io.akkord.image.raster.ImageStep;
import java.util.List;
import java.util.Optional;

/**
 * Describes how images are prepared for a pretrained network. Each image is resized, its pixel values are scaled to a
 * range, which is 0 to 1 by default, and each value is normalized to {@code (value - mean) / deviation}.
 *
 * @param width the width of the network's input, from 1 to 8,192 pixels
 * @param height the height of the network's input, from 1 to 8,192 pixels
 * @param shorterSide the length of the shorter side before the center crop, or 0 to use the entire image
 * @param means one mean for all channels, or one each for red, green and blue
 * @param deviations one positive standard deviation per mean
 * @param channelOrder the order in which the network takes the colors, if it was chosen
 * @param range the values of black and white before the normalization, if they were chosen
 * @param letterbox the padding, if an image keeps its aspect ratio instead of being stretched
 * @param filter the interpolation method, if it was chosen
 */
public record ImagePreprocessing(
        int width,
        int height,
        int shorterSide,
        List<Double> means,
        List<Double> deviations,
        Optional<ChannelOrder> channelOrder,
        Optional<Range> range,
        Optional<Letterbox> letterbox,
        Optional<ImageStep.Filter> filter) {

    /** Selects the order of the colors in a network's input. */
    public enum ChannelOrder {
        /** Puts red first, as Pillow and torchvision do. */
        RGB,
        /** Puts blue first, as OpenCV and Caffe do. */
        BGR
    }

    /**
     * Describes the values to which pixels are scaled.
     *
     * @param black the value of the darkest pixel
     * @param white the value of the brightest pixel
     */
    public record Range(double black, double white) {
        /** Creates a range, requiring two different finite numbers. */
        public Range {
            if (!Double.isFinite(white - black) || white == black) {
                throw new LearnException(
                        "the range of pixels is " + black + " to " + white + "; give two different finite numbers");
            }
        }
    }

    /**
     * Describes the padding around an image that keeps its aspect ratio.
     *
     * @param level the gray level of the padding, from 0 to 255
     * @param isCentred whether the image lies in the center, or else in the top left corner
     */
    public record Letterbox(int level, boolean isCentred) {
        /** Creates a letterbox, requiring a level from 0 to 255. */
        public Letterbox {
            if (level < 0 || level > 255) {
                throw new LearnException("the level of the padding is " + level + "; give 0 to 255");
            }
        }
    }

    private static final int YOLO_PADDING = 114;
    private static final int IMAGENET_CROP = 224;
    private static final double IMAGENET_RESIZE = 256;
    private static final int LONGEST_SIDE = 8192;

    /** Creates settings that stretch or crop an image, with the default order, range and filter. */
    public ImagePreprocessing(int width, int height, int shorterSide, List<Double> means, List<Double> deviations) {
        this(
                width,
                height,
                shorterSide,
                means,
                deviations,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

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
        if (shorterSide != 0 && letterbox.isPresent()) {
            throw new LearnException("an image cannot be both cropped and letterboxed; choose one");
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
     * Returns preprocessing that fits the entire image into the given size without distorting it, and leaves pixel values
     * between 0 and 1. As in YOLO, the image is centered on gray.
     */
    public static ImagePreprocessing letterboxed(int width, int height) {
        return stretched(width, height).withLetterbox(YOLO_PADDING, true);
    }

    /**
     * Returns a copy that resizes the shorter side to the given length and crops the center. A length of 0 stretches
     * the entire image instead.
     */
    public ImagePreprocessing withResize(int pixels) {
        return new ImagePreprocessing(
                width, height, pixels, means, deviations, channelOrder, range, Optional.empty(), filter);
    }

    /**
     * Returns a copy that keeps the aspect ratio of an image and pads it.
     *
     * @param level the gray level of the padding, from 0 to 255
     * @param isCentred whether the image lies in the center, or else in the top left corner
     */
    public ImagePreprocessing withLetterbox(int level, boolean isCentred) {
        Optional<Letterbox> padding = Optional.of(new Letterbox(level, isCentred));
        return new ImagePreprocessing(width, height, 0, means, deviations, channelOrder, range, padding, filter);
    }

    /**
     * Returns a copy with the given means and standard deviations, in the units of the {@linkplain #withRange range}.
     * Pass one value for all channels, or three in RGB order, whatever order the network takes.
     */
    public ImagePreprocessing withNormalisation(List<Double> mean, List<Double> deviation) {
        return new ImagePreprocessing(
                width, height, shorterSide, mean, deviation, channelOrder, range, letterbox, filter);
    }

    /**
     * Returns a copy that scales pixels to a range, such as 0 to 255 or -1 to 1, before it normalizes them. Without a
     * range and a normalization, a network gets the range that its file declares, or 0 to 255 if it takes integers.
     */
    public ImagePreprocessing withRange(double black, double white) {
        Optional<Range> chosen = Optional.of(new Range(black, white));
        return new ImagePreprocessing(
                width, height, shorterSide, means, deviations, channelOrder, chosen, letterbox, filter);
    }

    /** Returns a copy with the given order of colors. The default is the order that the network's file declares, or RGB. */
    public ImagePreprocessing withChannelOrder(ChannelOrder order) {
        return new ImagePreprocessing(
                width, height, shorterSide, means, deviations, Optional.of(order), range, letterbox, filter);
    }

    /**
     * Returns a copy that resizes with one of OpenCV's methods. By default, stretching uses {@code AREA}, a letterbox
     * uses {@code LINEAR}, and a center crop uses the antialiased bilinear filter of Pillow and torchvision.
     */
    public ImagePreprocessing withFilter(ImageStep.Filter method) {
        return new ImagePreprocessing(
                width, height, shorterSide, means, deviations, channelOrder, range, letterbox, Optional.of(method));
    }
}
