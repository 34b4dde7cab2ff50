package io.akkord.image.internal.kernel;

import static org.bytedeco.opencv.global.opencv_core.BORDER_CONSTANT;
import static org.bytedeco.opencv.global.opencv_imgproc.ADAPTIVE_THRESH_MEAN_C;
import static org.bytedeco.opencv.global.opencv_imgproc.COLOR_BGR2GRAY;
import static org.bytedeco.opencv.global.opencv_imgproc.COLOR_BGR2HSV_FULL;
import static org.bytedeco.opencv.global.opencv_imgproc.COLOR_BGR2Lab;
import static org.bytedeco.opencv.global.opencv_imgproc.COLOR_BGR2YCrCb;
import static org.bytedeco.opencv.global.opencv_imgproc.INTER_AREA;
import static org.bytedeco.opencv.global.opencv_imgproc.INTER_CUBIC;
import static org.bytedeco.opencv.global.opencv_imgproc.INTER_LANCZOS4;
import static org.bytedeco.opencv.global.opencv_imgproc.INTER_LINEAR;
import static org.bytedeco.opencv.global.opencv_imgproc.INTER_NEAREST;
import static org.bytedeco.opencv.global.opencv_imgproc.THRESH_BINARY;
import static org.bytedeco.opencv.global.opencv_imgproc.THRESH_OTSU;

import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.ImageStep.ColourSpace;
import io.akkord.image.raster.ImageStep.Filter;
import io.akkord.image.raster.Raster;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.javacpp.IntPointer;
import org.bytedeco.opencv.global.opencv_core;
import org.bytedeco.opencv.global.opencv_imgcodecs;
import org.bytedeco.opencv.global.opencv_imgproc;
import org.bytedeco.opencv.opencv_core.Mat;
import org.bytedeco.opencv.opencv_core.Point2f;
import org.bytedeco.opencv.opencv_core.Rect;
import org.bytedeco.opencv.opencv_core.Scalar;
import org.bytedeco.opencv.opencv_core.Size;

/** An image outside the Java heap; {@link #close} frees it. */
final class OpenCvPicture implements Picture {

    /** The largest radius of a median that OpenCV computes for 16 bits. */
    private static final int MOST_WIDE_MEDIAN = 2;

    private final Mat image;
    /** Whether the three channels are blue, green and red, as OpenCV has them. */
    private final boolean bgr;

    OpenCvPicture(Mat image, boolean bgr) {
        this.image = image;
        this.bgr = bgr;
    }

    static OpenCvPicture of(Raster raster) {
        Mat copy = new Mat();
        OpenCvRasters.copy(raster, copy, true);
        return new OpenCvPicture(copy, raster.channels() == 3);
    }

    Mat image() {
        return image;
    }

    /** Returns a new picture with the upper 8 bits of each sample. */
    OpenCvPicture upperBytes() {
        Mat bytes = new Mat();
        // The offset turns OpenCV's rounding into cutting off.
        image.convertTo(bytes, opencv_core.CV_8U, 1 / 256.0, -127.5 / 256);
        return new OpenCvPicture(bytes, bgr);
    }

    @Override
    public boolean has16Bits() {
        return OpenCvRasters.has16Bits(image);
    }

    @Override
    public Picture apply(ImageStep step) {
        if (Layers.isChoice(step) || (step instanceof ImageStep.EightBits && !has16Bits())) {
            return this;
        }
        if (step instanceof ImageStep.EightBits) {
            try (this) {
                return upperBytes();
            }
        }
        Mat next = new Mat();
        try {
            if (has16Bits()) {
                make16Bits(step, next);
            } else {
                make(step, next);
            }
        } catch (RuntimeException e) {
            next.close();
            throw e instanceof ImageException known
                    ? known
                    : new ImageException("the step " + step + " failed: " + e.getMessage(), e);
        }
        close();
        return new OpenCvPicture(
                next,
                next.channels() == 3
                        && bgr
                        && !(step instanceof ImageStep.Convert other && other.to() != ColourSpace.RGB));
    }

    /** Makes the steps that OpenCV offers only for bytes, and passes on the others. */
    private void make16Bits(ImageStep step, Mat next) {
        switch (step) {
            case ImageStep.Threshold _, ImageStep.Otsu _, ImageStep.Canny _ ->
                withGrey(grey -> inJava(grey, next, raster -> JavaSteps.apply(raster, step)));
            case ImageStep.AdaptiveThreshold adaptive ->
                withGrey(grey -> OpenCv16Bits.adaptiveThreshold(grey, next, adaptive));
            case ImageStep.Median median
            when median.radius() > MOST_WIDE_MEDIAN ->
                inJava(image, next, raster -> MedianFilter.of(raster, median.radius()));
            default -> make(step, next);
        }
    }

    /** The channels keep their order, so the change must treat them all alike. */
    private static void inJava(Mat from, Mat to, UnaryOperator<Raster> change) {
        OpenCvRasters.copy(change.apply(OpenCvRasters.raster(from, false)), to, false);
    }

    private void make(ImageStep step, Mat next) {
        switch (step) {
            case ImageStep.Brightness brightness -> image.convertTo(next, -1, brightness.factor(), 0);
            case ImageStep.Contrast contrast -> {
                int middle = has16Bits() ? 128 * OpenCv16Bits.LEVEL : 128;
                image.convertTo(next, -1, contrast.factor(), middle * (1 - contrast.factor()));
            }
            case ImageStep.RescaleIntensity _ -> inJava(image, next, raster -> JavaSteps.apply(raster, step));
            case ImageStep.Grey _ -> withGrey(grey -> grey.copyTo(next));
            case ImageStep.Convert convert -> convert(convert.to(), next);
            case ImageStep.Blur blur -> smooth(blur.sigma(), next);
            case ImageStep.Median median -> opencv_imgproc.medianBlur(image, next, 2 * median.radius() + 1);
            case ImageStep.Sharpen sharpen -> sharpen(sharpen, next);
            case ImageStep.Threshold threshold ->
                withGrey(grey -> opencv_imgproc.threshold(grey, next, threshold.level(), 255, THRESH_BINARY));
            case ImageStep.Otsu _ ->
                withGrey(grey -> opencv_imgproc.threshold(grey, next, 0, 255, THRESH_BINARY | THRESH_OTSU));
            case ImageStep.AdaptiveThreshold adaptive ->
                withGrey(grey -> opencv_imgproc.adaptiveThreshold(
                        grey,
                        next,
                        255,
                        ADAPTIVE_THRESH_MEAN_C,
                        THRESH_BINARY,
                        2 * adaptive.radius() + 1,
                        adaptive.offset()));
            case ImageStep.Canny canny ->
                withGrey(grey -> opencv_imgproc.Canny(grey, next, canny.low(), canny.high(), 3, false));
            default -> move(step, next);
        }
    }

    private void move(ImageStep step, Mat next) {
        if (step instanceof ImageStep.Resize resize) {
            try (Size size = new Size(resize.width(), resize.height())) {
                opencv_imgproc.resize(image, next, size, 0, 0, interpolation(resize.filter()));
            }
        } else if (step instanceof ImageStep.Crop crop) {
            Cropping.requireWithin(crop, image.cols(), image.rows());
            try (Rect rect = new Rect(crop.x(), crop.y(), crop.width(), crop.height());
                    Mat part = new Mat(image, rect)) {
                part.copyTo(next);
            }
        } else if (step instanceof ImageStep.Turn turn) {
            int quarters = Math.floorMod(turn.quarters(), 4);
            if (quarters == 0) {
                image.copyTo(next);
            } else {
                opencv_core.rotate(image, next, quarters - 1);
            }
        } else if (step instanceof ImageStep.Flip flip) {
            opencv_core.flip(image, next, flip.upsideDown() ? 0 : 1);
        } else if (step instanceof ImageStep.Rotate rotate) {
            rotate(rotate.degrees(), next);
        }
    }

    private void withGrey(Consumer<Mat> use) {
        if (image.channels() == 1) {
            use.accept(image);
            return;
        }
        requireColours();
        try (Mat grey = new Mat()) {
            opencv_imgproc.cvtColor(image, grey, COLOR_BGR2GRAY);
            use.accept(grey);
        }
    }

    private void requireColours() {
        if (!bgr) {
            throw new ImageException(
                    "the image is not red, green and blue any more; put this step before the conversion");
        }
    }

    private void convert(ColourSpace to, Mat next) {
        if (image.channels() == 1) {
            throw new ImageException("a grayscale image has no colors to convert to " + to);
        }
        requireColours();
        switch (to) {
            case RGB -> image.copyTo(next);
            case HSV -> {
                if (has16Bits()) {
                    OpenCv16Bits.hsv(image, next);
                } else {
                    opencv_imgproc.cvtColor(image, next, COLOR_BGR2HSV_FULL);
                }
            }
            case LAB -> {
                if (has16Bits()) {
                    OpenCv16Bits.lab(image, next);
                } else {
                    opencv_imgproc.cvtColor(image, next, COLOR_BGR2Lab);
                }
            }
            case YCRCB -> opencv_imgproc.cvtColor(image, next, COLOR_BGR2YCrCb);
        }
    }

    private void smooth(double sigma, Mat next) {
        // With a side of 0, OpenCV chooses three sigmas for bytes, but four for 16 bits.
        // OpenCV would take four sigmas to either side for 16 bits, but takes three for bytes.
        int side = has16Bits() ? (int) Math.round(sigma * 6 + 1) | 1 : 0;
        try (Size size = new Size(side, side)) {
            opencv_imgproc.GaussianBlur(image, next, size, sigma);
        }
    }

    private void sharpen(ImageStep.Sharpen step, Mat next) {
        try (Mat smooth = new Mat()) {
            smooth(step.sigma(), smooth);
            opencv_core.addWeighted(image, 1 + step.amount(), smooth, -step.amount(), 0, next);
        }
    }

    private void rotate(double degrees, Mat next) {
        try (Point2f centre = new Point2f((image.cols() - 1) / 2f, (image.rows() - 1) / 2f);
                Mat turn = opencv_imgproc.getRotationMatrix2D(centre, -degrees, 1);
                Size size = new Size(image.cols(), image.rows());
                Scalar black = new Scalar(0)) {
            opencv_imgproc.warpAffine(image, next, turn, size, INTER_LINEAR, BORDER_CONSTANT, black);
        }
    }

    private static int interpolation(Filter filter) {
        return switch (filter) {
            case NEAREST -> INTER_NEAREST;
            case LINEAR -> INTER_LINEAR;
            case CUBIC -> INTER_CUBIC;
            case AREA -> INTER_AREA;
            case LANCZOS -> INTER_LANCZOS4;
        };
    }

    @Override
    public Raster raster() {
        return OpenCvRasters.raster(image, bgr);
    }

    @Override
    public byte[] encode(String format, int quality) {
        SideLimits.require(format, image.cols(), image.rows());
        if (has16Bits() && !Depth.isKeptBy(format)) {
            try (Picture bytes = upperBytes()) {
                return bytes.encode(format, quality);
            }
        }
        int[] chosen = settings(format, quality);
        try (BytePointer out = new BytePointer();
                IntPointer settings = new IntPointer(chosen)) {
            boolean written = chosen.length > 0
                    ? opencv_imgcodecs.imencode("." + format, image, out, settings)
                    : opencv_imgcodecs.imencode("." + format, image, out);
            if (!written) {
                throw new ImageException("OpenCV does not write " + format + "; use png, jpeg, tiff, bmp or webp");
            }
            byte[] encoded = new byte[Math.toIntExact(out.limit())];
            out.get(encoded);
            return encoded;
        } catch (RuntimeException e) {
            throw e instanceof ImageException known
                    ? known
                    : new ImageException("OpenCV cannot write the image as " + format + ": " + e.getMessage(), e);
        }
    }

    private int[] settings(String format, int quality) {
        return switch (format) {
            case "webp" -> new int[] {opencv_imgcodecs.IMWRITE_WEBP_QUALITY, quality};
            case "jpeg" -> new int[] {opencv_imgcodecs.IMWRITE_JPEG_QUALITY, quality};
            // The JDK cannot read 16 bits that were written with a predictor.
            case "tiff", "tif" ->
                has16Bits()
                        ? new int[] {
                            opencv_imgcodecs.IMWRITE_TIFF_PREDICTOR, opencv_imgcodecs.IMWRITE_TIFF_PREDICTOR_NONE
                        }
                        : new int[0];
            default -> new int[0];
        };
    }

    @Override
    public void close() {
        image.close();
    }
}
