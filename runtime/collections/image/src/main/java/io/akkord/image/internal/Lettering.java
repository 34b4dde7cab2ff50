package io.akkord.image.internal;

import static org.bytedeco.opencv.global.opencv_imgproc.FONT_HERSHEY_SIMPLEX;
import static org.bytedeco.opencv.global.opencv_imgproc.LINE_AA;

import io.akkord.image.internal.kernel.Kernel;
import io.akkord.image.raster.Raster;
import java.text.Normalizer;
import org.bytedeco.opencv.global.opencv_core;
import org.bytedeco.opencv.global.opencv_imgproc;
import org.bytedeco.opencv.opencv_core.Mat;
import org.bytedeco.opencv.opencv_core.Point;
import org.bytedeco.opencv.opencv_core.Scalar;
import org.bytedeco.opencv.opencv_core.Size;

/** Renders text in OpenCV's built-in font, because the JDK needs system fonts that most servers lack. */
final class Lettering {

    private static final int MOST_LETTERS = 80;

    private Lettering() {}

    /** Returns how much ink each pixel of a line of text has. */
    static Raster of(String text, int height) {
        // This explains what is missing if OpenCV does not load.
        Kernel.load();
        String plain = Normalizer.normalize(text, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .replaceAll("[^ -~]", "?");
        return Native.render(plain.substring(0, Math.min(plain.length(), MOST_LETTERS)), height);
    }

    /** This class is loaded only where OpenCV is. */
    private static final class Native {
        static Raster render(String text, int height) {
            int stroke = Math.max(1, height / 10);
            int margin = height / 3;
            double scale = opencv_imgproc.getFontScaleFromHeight(FONT_HERSHEY_SIMPLEX, height, stroke);
            try (Size size = opencv_imgproc.getTextSize(text, FONT_HERSHEY_SIMPLEX, scale, stroke, new int[1]);
                    Scalar none = new Scalar(0);
                    Scalar full = new Scalar(255);
                    Point baseline = new Point(margin, margin + height - 1);
                    Mat ink = new Mat(height + 2 * margin, size.width() + 2 * margin, opencv_core.CV_8UC1, none)) {
                opencv_imgproc.putText(ink, text, baseline, FONT_HERSHEY_SIMPLEX, scale, full, stroke, LINE_AA, false);
                Raster raster = Raster.black(ink.cols(), ink.rows(), 1);
                ink.data().get(raster.pixels());
                return raster;
            }
        }
    }
}
