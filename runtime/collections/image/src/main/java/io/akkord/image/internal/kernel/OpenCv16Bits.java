package io.akkord.image.internal.kernel;

import io.akkord.image.raster.ImageStep.AdaptiveThreshold;
import org.bytedeco.javacpp.DoublePointer;
import org.bytedeco.opencv.global.opencv_core;
import org.bytedeco.opencv.global.opencv_imgproc;
import org.bytedeco.opencv.opencv_core.Mat;
import org.bytedeco.opencv.opencv_core.Point;
import org.bytedeco.opencv.opencv_core.Size;

/** Composes the steps for which OpenCV has no function that takes 16 bits per sample. */
final class OpenCv16Bits {

    /** The value that one step on the scale from 0 to 255 has in 16 bits. */
    static final int LEVEL = 257;

    private static final double WHITE = 65_535;

    private OpenCv16Bits() {}

    /** A full turn of the hue is 65,536, as it is 256 for bytes. */
    static void hsv(Mat bgr, Mat to) {
        convert(bgr, to, opencv_imgproc.COLOR_BGR2HSV, 1, new double[] {(WHITE + 1) / 360, WHITE, 1}, 0);
    }

    /** The channels are the same fractions of white as they are for bytes. */
    static void lab(Mat bgr, Mat to) {
        double[] scales = {WHITE / 100, LEVEL, LEVEL};
        convert(bgr, to, opencv_imgproc.COLOR_BGR2Lab, 1 / WHITE, scales, 128 * LEVEL);
    }

    /** Converts floats, multiplies each channel by its scale, and adds an offset to the last two. */
    private static void convert(Mat bgr, Mat to, int code, double before, double[] scales, double offset) {
        try (Mat floats = new Mat();
                Mat scaling = new Mat(3, 4, opencv_core.CV_64F)) {
            new DoublePointer(scaling.data()).put(scales[0], 0, 0, 0, 0, scales[1], 0, offset, 0, 0, scales[2], offset);
            bgr.convertTo(floats, opencv_core.CV_32F, before, 0);
            opencv_imgproc.cvtColor(floats, floats, code);
            opencv_core.transform(floats, floats, scaling);
            floats.convertTo(to, opencv_core.CV_16U);
        }
    }

    /** The mean is rounded, and beyond the border lies its copy, as for bytes. */
    static void adaptiveThreshold(Mat grey, Mat to, AdaptiveThreshold step) {
        try (Size square = new Size(2 * step.radius() + 1, 2 * step.radius() + 1);
                Point centre = new Point(-1, -1);
                Mat mean = new Mat();
                Mat above = new Mat();
                Mat everywhere = new Mat()) {
            opencv_imgproc.boxFilter(grey, mean, -1, square, centre, true, opencv_core.BORDER_REPLICATE);
            opencv_core.subtract(grey, mean, above, everywhere, opencv_core.CV_32F);
            opencv_imgproc.threshold(above, above, -step.offset() * LEVEL, 255, opencv_imgproc.THRESH_BINARY);
            above.convertTo(to, opencv_core.CV_8U);
        }
    }
}
