package io.akkord.image.internal.kernel;

import io.akkord.image.internal.format.TiffTags;
import java.awt.image.ColorModel;
import java.awt.image.IndexColorModel;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Describes what the samples of a pixel in a file stand for. More of them than this needs are transparency and the
 * like.
 *
 * @param colours 1 for grey or a number in the palette, 3 for red, green and blue, 4 for inks
 * @param palette red, green and blue as 24 bits each; empty if there is none
 * @param isRoundedUp how OpenCV takes inks of JPEG files for light
 */
record ColourModel(int colours, int[] palette, boolean isRoundedUp) {

    private static final int PALETTE = 3;
    private static final int INKS = 5;

    /** As the JDK says. */
    static ColourModel of(ColorModel model, boolean isJpeg) {
        int[] palette = {};
        if (model instanceof IndexColorModel index) {
            palette = new int[index.getMapSize()];
            index.getRGBs(palette);
        }
        return new ColourModel(palette.length > 0 ? 1 : model.getNumColorComponents(), palette, isJpeg);
    }

    /** As the tags say: the JDK takes all samples for colours if there are many, and rounds palettes off. */
    static ColourModel of(ColorModel model, TiffTags tags) {
        int photometric = tags.get(TiffTags.PHOTOMETRIC, 0);
        if (photometric == PALETTE) {
            return new ColourModel(1, palette(tags.all(TiffTags.COLOUR_MAP)), false);
        } else if (model instanceof IndexColorModel) {
            return of(model, false);
        }
        return new ColourModel(photometric <= 1 ? 1 : photometric == INKS ? 4 : 3, new int[0], false);
    }

    /** All reds, then all greens, then all blues. They have 16 bits, but some programs write 8. */
    private static int[] palette(long[] map) {
        int shift = Arrays.stream(map).anyMatch(value -> value >= 256) ? 8 : 0;
        int count = map.length / 3;
        return IntStream.range(0, count)
                .map(i -> (int) (map[i] >> shift << 16 | map[count + i] >> shift << 8 | map[2 * count + i] >> shift))
                .toArray();
    }
}
