package io.akkord.image.internal.kernel;

import io.akkord.image.internal.format.ByteInput;
import io.akkord.image.internal.format.GifScreen;
import io.akkord.image.internal.format.ImageFormat;
import io.akkord.image.internal.format.ImageHeader;
import io.akkord.image.internal.format.JdkReader;
import io.akkord.image.internal.format.TiffTags;
import io.akkord.image.raster.ImageStep.Crop;
import io.akkord.image.raster.Raster;
import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.io.IOException;
import java.util.Optional;
import javax.imageio.ImageReadParam;
import javax.imageio.stream.ImageInputStream;

/** From an encoded image, or a part of it, to a raster, by the JDK. Pixels come as they are stored, be that upright or not. */
public final class JavaDecoder {

    private static final int STRIP_PIXELS = 16 << 20;

    private JavaDecoder() {}

    /**
     * Reads the header only.
     *
     * @throws IOException if the JDK does not read such an image, or it is damaged
     */
    public static ImageHeader header(ImageInputStream file) throws IOException {
        ImageHeader header = ImageHeader.read(file);
        return JdkReader.read(file, reader -> header);
    }

    /** Returns whether a file has more bits per sample than a byte holds. Reads the header only. */
    public static boolean hasMoreThan8Bits(ImageInputStream file) throws IOException {
        return hasDepth(ImageFormat.of(file))
                && JdkReader.read(file, reader -> reader.getRawImageType(0).getBitsPerBand(0) > Byte.SIZE);
    }

    private static boolean hasDepth(ImageFormat format) {
        return format == ImageFormat.PNG || format == ImageFormat.TIFF;
    }

    /**
     * Returns the first image of a file, with the mean of each square whose side is the reduction. The JDK can only skip
     * pixels, which would lose fine lines, so a reduced image is decoded in strips at full size.
     */
    static Raster decode(byte[] encoded, ImageHeader header, Decoding decoding) throws IOException {
        int reduction = decoding.reductionOf(header);
        if (reduction == 1) {
            return decode(
                    new ByteInput(encoded), header.isGrey(), new Rectangle(), decoding.keepsDepth(), decoding.layers());
        }
        Raster reduced = Raster.black(
                (header.width() - 1) / reduction + 1, (header.height() - 1) / reduction + 1, header.isGrey() ? 1 : 3);
        int rows = Math.max(1, STRIP_PIXELS / header.width() / reduction) * reduction;
        for (int top = 0; top < header.height(); top += rows) {
            Rectangle strip = new Rectangle(0, top, header.width(), Math.min(rows, header.height() - top));
            average(
                    decode(new ByteInput(encoded), header.isGrey(), strip, false, decoding.layers()),
                    reduction,
                    reduced,
                    top / reduction);
        }
        return reduced;
    }

    private static void average(Raster strip, int side, Raster reduced, int firstRow) {
        int at = firstRow * reduced.width() * reduced.channels();
        for (int top = 0; top < strip.height(); top += side) {
            int height = Math.min(side, strip.height() - top);
            for (int left = 0; left < strip.width(); left += side) {
                int width = Math.min(side, strip.width() - left);
                for (int channel = 0; channel < reduced.channels(); channel++) {
                    int sum = width * height / 2;
                    for (int i = 0; i < width * height; i++) {
                        sum += strip.sample(left + i % width, top + i / width, channel);
                    }
                    reduced.pixels()[at++] = (byte) (sum / (width * height));
                }
            }
        }
    }

    /**
     * A part of the first image of a file, with the depth that {@link Decoding#keepsDepth} describes.
     *
     * @param isGrey as the header has it
     * @param part within the image; all of it if this is empty
     * @throws IOException if the JDK does not read such an image, it is damaged, or its transparency is refused
     */
    public static Raster decode(
            ImageInputStream file, boolean isGrey, Rectangle part, boolean keepsDepth, Layers layers)
            throws IOException {
        ImageFormat format = ImageFormat.of(file);
        if (format == ImageFormat.GIF) {
            GifScreen.Frame frame = new GifScreen(file).read();
            Raster whole = layers.ignoresOpacity() ? frame.colours() : layers.flatten(frame.colours(), frame.opacity());
            return part.isEmpty() ? whole : Cropping.crop(whole, new Crop(part.x, part.y, part.width, part.height));
        }
        BufferedImage image = JdkReader.read(file, reader -> {
            ImageReadParam param = reader.getDefaultReadParam();
            if (!part.isEmpty()) {
                param.setSourceRegion(part);
            }
            return reader.read(0, param);
        });

        ColourModel meaning = format == ImageFormat.TIFF
                ? ColourModel.of(image.getColorModel(), TiffTags.read(file, 0))
                : ColourModel.of(image.getColorModel(), format == ImageFormat.JPEG);
        Raster colours = image.getType() == BufferedImage.TYPE_BYTE_GRAY && isGrey
                ? grey(image)
                : image.getType() == BufferedImage.TYPE_3BYTE_BGR && !isGrey
                        ? bgr(image)
                        : Samples.of(image, meaning, isGrey, keepsDepth && hasDepth(format));
        Optional<Raster> opacity =
                layers.ignoresOpacity() ? Optional.empty() : Opacity.of(image, file, meaning.colours(), layers);
        return opacity.isPresent() ? layers.flatten(colours, opacity.get()) : colours;
    }

    private static Raster grey(BufferedImage image) {
        Raster raster = Raster.black(image.getWidth(), image.getHeight(), 1);
        image.getRaster().getDataElements(0, 0, raster.width(), raster.height(), raster.pixels());
        return raster;
    }

    private static Raster bgr(BufferedImage image) {
        Raster raster = Raster.black(image.getWidth(), image.getHeight(), 3);
        swapRedAndBlue(((DataBufferByte) image.getRaster().getDataBuffer()).getData(), raster.pixels());
        return raster;
    }

    /** Copies interleaved samples of three channels, the first and the third of each pixel exchanged. */
    private static void swapRedAndBlue(byte[] from, byte[] to) {
        for (int at = 0; at < to.length; at += 3) {
            to[at] = from[at + 2];
            to[at + 1] = from[at + 1];
            to[at + 2] = from[at];
        }
    }
}
