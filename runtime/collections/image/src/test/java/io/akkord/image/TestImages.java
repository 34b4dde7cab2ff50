package io.akkord.image;

import io.akkord.image.internal.kernel.Kernel;
import io.akkord.image.internal.kernel.Picture;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Images with edges, slopes, curves and noise, the same for the same seed. */
public final class TestImages {

    private TestImages() {}

    public static Raster of(int width, int height, int channels, long seed) {
        Random random = new Random(seed);
        Raster raster = Raster.black(width, height, channels);
        int at = 0;
        for (int y = 0; y < height; y++) {
            for (int x = 0; x < width; x++) {
                double round = Math.hypot(x - width / 3.0, y - height / 2.0) < Math.min(width, height) / 4.0 ? 110 : 0;
                double board = (x / 17 + y / 13) % 2 == 0 ? 60 : 0;
                for (int channel = 0; channel < channels; channel++) {
                    double slope = 60.0 * (channel == 1 ? y : x) / Math.max(width, height);
                    raster.pixels()[at++] = (byte) Math.min(255, round + board + slope + random.nextInt(20));
                }
            }
        }
        return raster;
    }

    /** Returns the same image with noise in a lower byte. */
    public static Raster of16Bits(int width, int height, int channels, long seed) {
        byte[] low = new byte[width * height * channels];
        new Random(seed).nextBytes(low);
        return new Raster(
                width, height, channels, of(width, height, channels, seed).pixels(), Optional.of(low));
    }

    /** Returns 16 bits with the values of a raster of 8 bits times a factor, of which 257 keeps white. */
    public static Raster times(Raster bytes, int factor) {
        short[] samples = new short[bytes.pixels().length];
        for (int at = 0; at < samples.length; at++) {
            samples[at] = (short) (bytes.value(at) * factor);
        }
        return Raster.of16Bits(bytes.width(), bytes.height(), bytes.channels(), samples);
    }

    public static float[] floats(Raster raster) {
        float[] values = new float[raster.pixels().length];
        for (int at = 0; at < values.length; at++) {
            values[at] = raster.value(at);
        }
        return values;
    }

    /** Returns the largest difference between the values of two rasters. */
    public static int apart(Raster one, Raster other) {
        return IntStream.range(0, one.pixels().length)
                .map(at -> Math.abs(one.value(at) - other.value(at)))
                .max()
                .orElseThrow();
    }

    public static Raster apply(Kernel kernel, Raster raster, ImageStep... steps) {
        Picture picture = kernel.of(raster);
        for (ImageStep step : steps) {
            picture = picture.apply(step);
        }
        try (Picture last = picture) {
            return last.raster();
        }
    }

    /** Encodes with the JDK, so that the readers do not only see files of OpenCV. */
    public static byte[] encode(Raster raster, String format) {
        BufferedImage image = raster.bits() == Short.SIZE
                ? ImageTypeSpecifier.createInterleaved(
                                ColorSpace.getInstance(
                                        raster.channels() == 1 ? ColorSpace.CS_GRAY : ColorSpace.CS_sRGB),
                                IntStream.range(0, raster.channels()).toArray(),
                                DataBuffer.TYPE_USHORT,
                                false,
                                false)
                        .createBufferedImage(raster.width(), raster.height())
                : new BufferedImage(
                        raster.width(),
                        raster.height(),
                        raster.channels() == 1 ? BufferedImage.TYPE_BYTE_GRAY : BufferedImage.TYPE_3BYTE_BGR);
        image.getRaster()
                .setPixels(
                        0,
                        0,
                        raster.width(),
                        raster.height(),
                        IntStream.range(0, raster.pixels().length)
                                .map(raster::value)
                                .toArray());
        ImageWriter writer = ImageIO.getImageWritersByFormatName(format).next();
        ImageWriteParam settings = writer.getDefaultWriteParam();
        if (format.equals("jpeg")) {
            settings.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
            settings.setCompressionQuality(0.95f);
        }
        var bytes = new ByteArrayOutputStream();
        try (var out = new MemoryCacheImageOutputStream(bytes)) {
            writer.setOutput(out);
            writer.write(null, new IIOImage(image, null, null), settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            writer.dispose();
        }
        return bytes.toByteArray();
    }
}
