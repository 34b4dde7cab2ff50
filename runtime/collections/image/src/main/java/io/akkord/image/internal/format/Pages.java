package io.akkord.image.internal.format;

import java.io.IOException;
import javax.imageio.stream.ImageInputStream;

/** Finds the further pages of a TIFF file and the further frames of an animation, which are not read. */
public final class Pages {

    private static final int WEBP_FLAGS = 20;
    private static final int WEBP_ANIMATION = 2;

    private Pages() {}

    public static void warnOfFurther(String name, ImageInputStream in) {
        if (hasSeveral(in)) {
            System.getLogger(Pages.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "The image " + name
                                    + " has several pages or frames, but only the first is read. To use the others, split it into one file for each.");
        }
    }

    private static boolean hasSeveral(ImageInputStream in) {
        try {
            return switch (ImageFormat.of(in)) {
                case TIFF -> TiffTags.hasSecondPage(in);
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
