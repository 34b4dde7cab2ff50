package io.akkord.image.internal.kernel;

import io.akkord.image.internal.format.ImageFormat;
import io.akkord.image.internal.format.PngChunks;
import io.akkord.image.internal.format.TiffTags;
import io.akkord.image.raster.Raster;
import java.awt.image.BufferedImage;
import java.awt.image.ColorModel;
import java.io.IOException;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.imageio.stream.ImageInputStream;

/** Finds the opacity of each pixel in what the JDK has decoded, as a raster of one channel. */
final class Opacity {

    private static final int OPAQUE = 65_535;
    private static final int LEVEL = 257;

    private Opacity() {}

    /** Is empty if the file has no means to be transparent. */
    static Optional<Raster> of(BufferedImage image, ImageInputStream file, int colours, Layers layers)
            throws IOException {
        ImageFormat format = ImageFormat.of(file);
        if (format == ImageFormat.TIFF) {
            return ofTiff(image, TiffTags.read(file, 0), colours, layers);
        }
        Optional<byte[]> clear = format == ImageFormat.PNG ? PngChunks.transparency(file) : Optional.empty();
        ColorModel model = image.getColorModel();
        if (!model.hasAlpha()) {
            boolean hasPalette = clear.isPresent() && PngChunks.hasPalette(file);
            return clear.map(chunk ->
                    each(image, pixel -> hasPalette ? ofEntry(chunk, pixel[0]) : ofColour(chunk, pixel)));
        }
        Raster opacity = image.getAlphaRaster() == null
                ? each(image, pixel -> LEVEL * model.getAlpha(pixel[0]))
                : ofBand(image, image.getRaster().getNumBands() - 1);
        // Many programs leave the fourth byte of a BMP file at 0.
        boolean isUnused = format == ImageFormat.BMP
                && IntStream.range(0, opacity.pixels().length).allMatch(at -> opacity.value(at) == 0);
        return isUnused ? Optional.empty() : Optional.of(opacity);
    }

    /** A further sample is the opacity if the tags say so, or if they say nothing about the only one. */
    private static Optional<Raster> ofTiff(BufferedImage image, TiffTags tags, int colours, Layers layers)
            throws IOException {
        int further = image.getRaster().getNumBands() - colours;
        long[] meanings = tags.all(TiffTags.EXTRA_SAMPLES);
        int first =
                (int) LongStream.of(meanings).takeWhile(meaning -> meaning == 0).count();
        boolean hasAlpha = meanings.length == 0 ? further == 1 : first < Math.min(further, meanings.length);
        layers.checkFurtherChannels(further - (hasAlpha ? 1 : 0));
        return hasAlpha ? Optional.of(ofBand(image, colours + first)) : Optional.empty();
    }

    private static Raster ofBand(BufferedImage image, int band) {
        long white = (1L << image.getSampleModel().getSampleSize(band)) - 1;
        return each(image, pixel -> (int) (pixel[band] * (long) OPAQUE / white));
    }

    private static int ofEntry(byte[] opacities, int index) {
        return index < opacities.length ? LEVEL * (opacities[index] & 0xff) : OPAQUE;
    }

    /** The chunk has the samples of the one transparent color, with two bytes for each. */
    private static int ofColour(byte[] clear, int[] pixel) {
        for (int band = 0; band < pixel.length; band++) {
            if (clear.length < 2 * pixel.length
                    || pixel[band] != ((clear[2 * band] & 0xff) << 8 | (clear[2 * band + 1] & 0xff))) {
                return OPAQUE;
            }
        }
        return 0;
    }

    private static Raster each(BufferedImage image, ToIntFunction<int[]> ofPixel) {
        Raster opacity = Depth.black(image.getWidth(), image.getHeight(), 1, Short.SIZE);
        int[] pixel = new int[image.getRaster().getNumBands()];
        int[] row = new int[image.getWidth() * pixel.length];
        for (int y = 0; y < image.getHeight(); y++) {
            image.getRaster().getPixels(0, y, image.getWidth(), 1, row);
            for (int x = 0; x < image.getWidth(); x++) {
                System.arraycopy(row, x * pixel.length, pixel, 0, pixel.length);
                Depth.set(opacity, y * image.getWidth() + x, ofPixel.applyAsInt(pixel));
            }
        }
        return opacity;
    }
}
