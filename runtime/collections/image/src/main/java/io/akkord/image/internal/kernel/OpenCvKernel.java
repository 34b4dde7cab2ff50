package io.akkord.image.internal.kernel;

import static org.bytedeco.opencv.global.opencv_imgcodecs.IMREAD_ANYCOLOR;
import static org.bytedeco.opencv.global.opencv_imgcodecs.IMREAD_ANYDEPTH;
import static org.bytedeco.opencv.global.opencv_imgcodecs.IMREAD_IGNORE_ORIENTATION;

import io.akkord.image.internal.format.ByteInput;
import io.akkord.image.internal.format.ImageFormat;
import io.akkord.image.internal.format.ImageHeader;
import io.akkord.image.internal.format.JpegEnd;
import io.akkord.image.internal.format.PngChunks;
import io.akkord.image.internal.format.UnknownFormatException;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import java.io.IOException;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.opencv.global.opencv_core;
import org.bytedeco.opencv.global.opencv_imgcodecs;
import org.bytedeco.opencv.global.opencv_imgproc;
import org.bytedeco.opencv.opencv_core.Mat;

/** OpenCV, one thread a task: slots share the processors already. */
final class OpenCvKernel implements Kernel {

    static final OpenCvKernel INSTANCE = new OpenCvKernel();

    private OpenCvKernel() {
        opencv_core.setNumThreads(1);
    }

    @Override
    public String name() {
        return "opencv";
    }

    @Override
    public Picture decode(String name, byte[] encoded, Decoding decoding) {
        ImageHeader header = decoding.check(name, encoded);
        try {
            decoding.layers().checkPages(new ByteInput(encoded));
            boolean needsOpacity = !decoding.layers().ignoresOpacity();
            return !header.isPlain() || (needsOpacity && hasClearColours(header, encoded))
                    ? byJdk(name, encoded, decoding)
                    : byOpenCv(name, encoded, header, decoding);
        } catch (IOException e) {
            throw new ImageException("the image " + name + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** OpenCV overlooks the transparent color of a grey PNG file. */
    private static boolean hasClearColours(ImageHeader header, byte[] encoded) {
        try {
            return header.format() == ImageFormat.PNG
                    && PngChunks.transparency(new ByteInput(encoded)).isPresent();
        } catch (IOException | IndexOutOfBoundsException damaged) {
            // The decoder reports it.
            return false;
        }
    }

    private Picture byOpenCv(String name, byte[] encoded, ImageHeader header, Decoding decoding) throws IOException {
        JpegEnd.check(name, encoded);
        // OpenCV cuts 16 bits of a PNG file to their upper bytes, but it would round those of a TIFF file.
        boolean allBits =
                header.format() == ImageFormat.TIFF || (header.format() == ImageFormat.PNG && decoding.keepsDepth());
        boolean withOpacity = !decoding.layers().ignoresOpacity()
                && (header.format() == ImageFormat.WEBP
                        || (header.format() == ImageFormat.PNG && PngChunks.hasAlphaChannel(new ByteInput(encoded))));
        Mat image = unpack(
                name,
                encoded,
                withOpacity
                        ? opencv_imgcodecs.IMREAD_UNCHANGED
                        : flags(decoding.reductionOf(header)) | (allBits ? IMREAD_ANYDEPTH : 0));
        if (!image.empty()) {
            OpenCvPicture stored = image.channels() == 4
                    ? flattened(image, decoding.layers())
                    : new OpenCvPicture(image, image.channels() == 3);
            return Orientation.upright(
                    decoding.keepsDepth() ? stored : stored.apply(new ImageStep.EightBits()), encoded);
        }
        image.close();
        if (header.format() == ImageFormat.TIFF) {
            // It refuses tiles that are longer than they need to be, as tifffile writes them.
            return byJdk(name, encoded, decoding);
        }
        throw new ImageException("the image " + name + " is damaged, or in a format that OpenCV does not know");
    }

    private static OpenCvPicture flattened(Mat bgra, Layers layers) throws IOException {
        Mat bgr = new Mat();
        try (bgra;
                Mat alpha = new Mat()) {
            opencv_core.extractChannel(bgra, alpha, 3);
            opencv_imgproc.cvtColor(bgra, bgr, opencv_imgproc.COLOR_BGRA2BGR);
            opencv_core.bitwise_not(alpha, alpha);
            if (opencv_core.countNonZero(alpha) == 0) {
                return new OpenCvPicture(bgr, true);
            }
            opencv_core.bitwise_not(alpha, alpha);
            try (bgr) {
                return OpenCvPicture.of(
                        layers.flatten(OpenCvRasters.raster(bgr, true), OpenCvRasters.raster(alpha, false)));
            }
        }
    }

    /** Decodes with the JDK's readers, for the files that OpenCV misreads or refuses. */
    Picture byJdk(String name, byte[] encoded, Decoding decoding) {
        ImageHeader header = decoding.check(name, encoded);
        JpegEnd.check(name, encoded);

        Raster stored;
        try {
            stored = JavaDecoder.decode(encoded, header, decoding);
        } catch (UnknownFormatException e) {
            throw new ImageException("the image " + name + " cannot be read: " + e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            // The JDK's readers meet some damage with an unchecked exception.
            throw new ImageException("the image " + name + " is damaged, or not readable here: " + e.getMessage(), e);
        }
        return Orientation.upright(of(stored), encoded);
    }

    /** The flags for a reduction are independent of those for the channels, although their names mention grayscale. */
    private static int flags(int reduction) {
        int scale = switch (reduction) {
            case 2 -> opencv_imgcodecs.IMREAD_REDUCED_GRAYSCALE_2;
            case 4 -> opencv_imgcodecs.IMREAD_REDUCED_GRAYSCALE_4;
            case 8 -> opencv_imgcodecs.IMREAD_REDUCED_GRAYSCALE_8;
            default -> 0;
        };
        return scale | IMREAD_ANYCOLOR | IMREAD_IGNORE_ORIENTATION;
    }

    private static Mat unpack(String name, byte[] encoded, int flags) {
        try (BytePointer bytes = new BytePointer(encoded);
                Mat buffer = new Mat(1, encoded.length, opencv_core.CV_8UC1, bytes)) {
            return opencv_imgcodecs.imdecode(buffer, flags);
        } catch (RuntimeException e) {
            if (isLackOfMemory(e)) {
                throw new OutOfMemoryError(
                        "there is not enough native memory to decode " + name + ": " + e.getMessage());
            }
            throw new ImageException("the image " + name + " is damaged: " + e.getMessage(), e);
        }
    }

    /** OpenCV reports a failed allocation like any other error, but it says nothing about the file. */
    private static boolean isLackOfMemory(RuntimeException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("Insufficient memory") || message.contains("bad_alloc");
    }

    @Override
    public Picture of(Raster raster) {
        return OpenCvPicture.of(raster);
    }
}
