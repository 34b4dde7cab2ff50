package io.akkord.image.internal.kernel;

import io.akkord.image.raster.Raster;
import org.bytedeco.javacpp.ShortPointer;
import org.bytedeco.opencv.global.opencv_core;
import org.bytedeco.opencv.global.opencv_imgproc;
import org.bytedeco.opencv.opencv_core.Mat;

/** Copies samples between rasters and OpenCV's matrices, in which colours have the order blue, green, red. */
final class OpenCvRasters {

    private OpenCvRasters() {}

    static boolean has16Bits(Mat image) {
        return image.depth() == opencv_core.CV_16U;
    }

    /** Fills a matrix with the samples of a raster. */
    static void copy(Raster raster, Mat to, boolean bgr) {
        int depth = raster.bits() == Byte.SIZE ? opencv_core.CV_8U : opencv_core.CV_16U;
        to.create(raster.height(), raster.width(), opencv_core.CV_MAKETYPE(depth, raster.channels()));
        if (has16Bits(to)) {
            new ShortPointer(to.data()).put(Depth.shorts(raster));
        } else {
            to.data().put(raster.pixels());
        }
        if (bgr && raster.channels() == 3) {
            opencv_imgproc.cvtColor(to, to, opencv_imgproc.COLOR_RGB2BGR);
        }
    }

    static Raster raster(Mat image, boolean bgr) {
        try (Mat whole = new Mat()) {
            if (bgr && image.channels() == 3) {
                opencv_imgproc.cvtColor(image, whole, opencv_imgproc.COLOR_BGR2RGB);
            } else if (image.isContinuous()) {
                whole.put(image);
            } else {
                image.copyTo(whole);
            }
            int length = Math.multiplyExact(image.rows() * image.cols(), image.channels());
            if (has16Bits(image)) {
                short[] samples = new short[length];
                new ShortPointer(whole.data()).get(samples);
                return Raster.of16Bits(image.cols(), image.rows(), image.channels(), samples);
            }
            byte[] samples = new byte[length];
            whole.data().get(samples);
            return new Raster(image.cols(), image.rows(), image.channels(), samples);
        }
    }
}
