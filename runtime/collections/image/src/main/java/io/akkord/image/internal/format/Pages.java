package io.akkord.image.internal.format;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import javax.imageio.stream.ImageInputStream;

/** Finds the further pages of a TIFF file and the further frames of an animation. */
public final class Pages {

    private static final int WEBP_FLAGS = 20;
    private static final int WEBP_ANIMATION = 2;

    private Pages() {}

    /** Returns for each page of a TIFF file a copy of the file that begins with it. */
    public static Stream<byte[]> ofTiff(byte[] file) throws IOException {
        ImageInputStream in = new ByteInput(file);
        if (ImageFormat.of(in) != ImageFormat.TIFF) {
            throw new UnknownFormatException(
                    "only a TIFF file can be split; take the first frame of an animation with the step new ImageStep.FirstPage()");
        }
        return TiffTags.pages(in, Integer.MAX_VALUE).stream().map(directory -> {
            ByteBuffer copy = ByteBuffer.wrap(file.clone()).order(in.getByteOrder());
            return (copy.getShort(2) == BigTiff.VERSION
                            ? copy.putLong(8, directory)
                            : copy.putInt(4, directory.intValue()))
                    .array();
        });
    }

    public static boolean hasSeveral(ImageInputStream in) {
        try {
            return switch (ImageFormat.of(in)) {
                case TIFF -> TiffTags.pages(in, 2).size() > 1;
                case GIF -> new GifScreen(in).hasSecondImage();
                case PNG -> isAnimatedPng(in);
                case WEBP -> isAnimatedWebp(in);
                default -> false;
            };
        } catch (IOException | IndexOutOfBoundsException | ArithmeticException damaged) {
            // The decoder reports damage that concerns the first page.
            return false;
        }
    }

    private static boolean isAnimatedPng(ImageInputStream in) throws IOException {
        long control = PngChunks.find(in, "acTL", "IDAT");
        if (control < 0) {
            return false;
        }
        in.seek(control);
        return in.readUnsignedInt() > 1;
    }

    private static boolean isAnimatedWebp(ImageInputStream in) throws IOException {
        boolean isExtended = ImageFormat.hasAt(in, 12, "VP8X");
        in.seek(WEBP_FLAGS);
        return isExtended && (in.readUnsignedByte() & WEBP_ANIMATION) != 0;
    }
}
