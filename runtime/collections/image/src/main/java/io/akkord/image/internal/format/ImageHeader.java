package io.akkord.image.internal.format;

import io.akkord.image.raster.ImageException;
import java.io.EOFException;
import java.io.IOException;
import javax.imageio.stream.ImageInputStream;

/**
 * What an encoded image says of itself, read from its header alone: a few kilobytes may claim gigabytes of pixels.
 *
 * @param isGrey whether it is read as one channel
 * @param isPlain whether OpenCV's reader gives the samples as they are stored
 */
public record ImageHeader(ImageFormat format, int width, int height, boolean isGrey, boolean isPlain) {

    private static final int FLOATING_POINT = 3;

    /**
     * Reads the header.
     *
     * @throws ImageException if the image has more pixels than allowed, is of no known format, or ends within its header
     */
    public static ImageHeader check(String name, byte[] encoded, long mostPixels) {
        ImageHeader header;
        try {
            header = read(new ByteInput(encoded));
        } catch (UnknownFormatException e) {
            throw new ImageException("the image " + name + " cannot be read: " + e.getMessage(), e);
        } catch (EOFException e) {
            throw new ImageException("the image " + name + " is damaged: it ends within its header", e);
        } catch (IOException | RuntimeException e) {
            throw new ImageException("the image " + name + " is damaged: " + e.getMessage(), e);
        }
        if (header.width < 1 || header.height < 1) {
            throw new ImageException(
                    "the image " + name + " is damaged: its header declares " + header.width + "x" + header.height);
        }
        header.requireAtMost(name, mostPixels, 1);
        return header;
    }

    /**
     * Refuses the image if it has too many pixels.
     *
     * @param reduction the number by which both sides are divided first, rounding up
     */
    public void requireAtMost(String name, long mostPixels, int reduction) {
        long columns = (width - 1L) / reduction + 1;
        long rows = (height - 1L) / reduction + 1;
        if (columns * rows > mostPixels) {
            String reduced = reduction == 1 ? "" : " and " + columns + "x" + rows + " when reduced";
            throw new ImageException("the image " + name + " has " + width + "x" + height + " pixels" + reduced
                    + ", more than the limit of " + mostPixels + "; raise the limit if this size is expected");
        }
    }

    public static ImageHeader read(ImageInputStream in) throws IOException {
        ImageFormat format = ImageFormat.of(in);
        return switch (format) {
            case JPEG -> jpeg(in);
            case PNG -> png(in);
            case WEBP -> webp(in);
            case TIFF -> tiff(TiffTags.read(in, 0));
            case BMP -> BmpHeader.read(in);
            case GIF -> new GifScreen(in).header();
            case OTHER -> byReader(in);
        };
    }

    private static ImageHeader jpeg(ImageInputStream in) throws IOException {
        in.seek(2);
        if (JpegSegments.find(in, JpegSegments::beginsFrame) < 0) {
            throw new IOException("its header has no dimensions");
        }
        in.readUnsignedByte();
        int height = in.readUnsignedShort();
        int width = in.readUnsignedShort();
        return new ImageHeader(ImageFormat.JPEG, width, height, in.readUnsignedByte() == 1, true);
    }

    private static ImageHeader png(ImageInputStream in) throws IOException {
        in.seek(16);
        int width = in.readInt();
        int height = in.readInt();
        in.readUnsignedByte();
        return new ImageHeader(ImageFormat.PNG, width, height, in.readUnsignedByte() == 0, true);
    }

    /** Lossy, lossless and extended files have their sizes in three ways. */
    private static ImageHeader webp(ImageInputStream in) throws IOException {
        if (ImageFormat.hasAt(in, 12, "VP8 ")) {
            in.seek(26);
            return new ImageHeader(
                    ImageFormat.WEBP, in.readUnsignedShort() & 0x3fff, in.readUnsignedShort() & 0x3fff, false, true);
        } else if (ImageFormat.hasAt(in, 12, "VP8L")) {
            in.seek(21);
            int bits = in.readInt();
            return new ImageHeader(ImageFormat.WEBP, (bits & 0x3fff) + 1, (bits >>> 14 & 0x3fff) + 1, false, true);
        } else if (ImageFormat.hasAt(in, 12, "VP8X")) {
            in.seek(24);
            int width = in.readUnsignedShort() | in.readUnsignedByte() << 16;
            int height = in.readUnsignedShort() | in.readUnsignedByte() << 16;
            return new ImageHeader(ImageFormat.WEBP, width + 1, height + 1, false, true);
        }
        throw new IOException("it is an unknown WebP variant");
    }

    /** OpenCV darkens what is transparent, and takes odd numbers of bits and small palettes for what they are not. */
    private static ImageHeader tiff(TiffTags tags) throws IOException {
        int bits = tags.get(TiffTags.BITS, 1);
        if (bits > Short.SIZE || tags.get(TiffTags.SAMPLE_FORMAT, 1) == FLOATING_POINT) {
            throw new UnknownFormatException("its samples of " + bits
                    + " bits are measurements without a defined white level; read them as an array");
        }
        int photometric = tags.get(TiffTags.PHOTOMETRIC, 0);
        boolean grey = photometric <= 1;
        boolean colours = photometric == 2 || photometric == 6 || photometric == TiffTags.CIE_LAB;
        int samples = tags.get(TiffTags.SAMPLES, 1);
        // In faxes without ends of lines OpenCV loses the last pixels, in narrow ones with them the JDK.
        boolean blackAndWhite = bits == 1 && tags.get(TiffTags.COMPRESSION, 1) != TiffTags.LINES_WITHOUT_ENDS;
        // The JDK refuses 16 bits with a predictor, which is how OpenCV writes them unless told otherwise.
        boolean predicted = bits == Short.SIZE
                && tags.get(TiffTags.PREDICTOR, 1) == 2
                && tags.get(TiffTags.SAMPLE_FORMAT, 1) == 1
                && tags.get(TiffTags.PLANES, 1) == 1
                && ((photometric == 1 && samples == 1) || (photometric == 2 && samples == 3));
        boolean plain = (predicted
                        || (grey && samples == 1 && (blackAndWhite || bits == Byte.SIZE))
                        || (colours && samples == 3 && bits == Byte.SIZE))
                && tags.get(TiffTags.ORIENTATION, 1) == 1;
        return new ImageHeader(
                ImageFormat.TIFF, tags.get(TiffTags.WIDTH, 0), tags.get(TiffTags.HEIGHT, 0), grey, plain);
    }

    private static ImageHeader byReader(ImageInputStream in) throws IOException {
        return JdkReader.read(
                in,
                reader -> new ImageHeader(ImageFormat.OTHER, reader.getWidth(0), reader.getHeight(0), false, false));
    }
}
