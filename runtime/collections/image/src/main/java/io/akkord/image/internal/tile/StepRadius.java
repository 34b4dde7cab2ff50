package io.akkord.image.internal.tile;

import io.akkord.image.raster.ImageStep;

/** Computes how many pixels away from each output pixel an image step reads. */
public final class StepRadius {

    private StepRadius() {}

    /** The reach of a step that {@link #requireLocal} lets pass. */
    public static int of(ImageStep step) {
        return switch (step) {
            case ImageStep.Blur blur -> ofGaussian(blur.sigma());
            case ImageStep.Sharpen sharpen -> ofGaussian(sharpen.sigma());
            case ImageStep.Median median -> median.radius();
            case ImageStep.AdaptiveThreshold threshold -> threshold.radius();
            default -> 0;
        };
    }

    /** Three sigmas to either side, and one to be on the safe side of how kernels round. */
    private static int ofGaussian(double sigma) {
        return (int) Math.ceil(3 * sigma) + 1;
    }

    /** Whether the step's result is grey whatever it is given. */
    public static boolean makesGrey(ImageStep step) {
        return step instanceof ImageStep.Grey
                || step instanceof ImageStep.Threshold
                || step instanceof ImageStep.AdaptiveThreshold;
    }

    /** Throws {@link IllegalArgumentException} for a step whose result at a pixel may depend on any other, or that moves it. */
    public static void requireLocal(ImageStep step) {
        if (step instanceof ImageStep.Canny || step instanceof ImageStep.Otsu) {
            throw new IllegalArgumentException("the step " + step
                    + " needs the whole image, but this image is chunked: edges can cross chunks, and Otsu's"
                    + " level depends on all pixels. Use a fixed or adaptive threshold");
        }
        boolean moves = step instanceof ImageStep.Resize
                || step instanceof ImageStep.Crop
                || step instanceof ImageStep.Turn
                || step instanceof ImageStep.Rotate
                || step instanceof ImageStep.Flip;
        if (moves) {
            throw new IllegalArgumentException("the step " + step
                    + " moves pixels between chunks; use slice, flip, transpose and coarser strides of the"
                    + " array instead");
        }
    }
}
