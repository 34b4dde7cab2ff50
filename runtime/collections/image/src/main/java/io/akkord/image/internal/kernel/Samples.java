package io.akkord.image.internal.kernel;

import io.akkord.image.internal.format.UnknownFormatException;
import io.akkord.image.raster.Raster;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.io.IOException;

/**
 * From an image of the JDK to a raster, sample by sample as they are stored: the JDK's own way there takes grey for linear
 * light and brightens it. Of more than 8 bits the upper ones count, unless the depth is kept.
 */
final class Samples {

    private static final int WHITE = 255;
    private static final int WIDE_WHITE = 65_535;

    private final BufferedImage image;
    private final ColourModel meaning;
    private final int[] bits;

    private Samples(BufferedImage image, ColourModel meaning) {
        this.image = image;
        this.meaning = meaning;
        // The JDK widens 9 to 15 bits of a TIFF file to the size of its samples, but its colour model does not say so.
        this.bits = image.getRaster().getTransferType() == DataBuffer.TYPE_USHORT
                ? image.getSampleModel().getSampleSize()
                : image.getColorModel().getComponentSize();
    }

    static Raster of(BufferedImage image, ColourModel meaning, boolean isGrey, boolean keepsDepth) throws IOException {
        Samples samples = new Samples(image, meaning);
        boolean isWide = samples.bits[0] > Byte.SIZE && meaning.palette().length == 0 && meaning.colours() <= 3;
        return samples.raster(isGrey ? 1 : 3, keepsDepth && isWide ? Short.SIZE : Byte.SIZE);
    }

    private Raster raster(int channels, int depth) throws IOException {
        Raster raster = Depth.black(image.getWidth(), image.getHeight(), channels, depth);
        int bands = image.getRaster().getNumBands();
        int[] row = new int[raster.width() * bands];
        int at = 0;
        for (int y = 0; y < raster.height(); y++) {
            image.getRaster().getPixels(0, y, raster.width(), 1, row);
            for (int from = 0; from < row.length; from += bands) {
                int rgb = colour(row, from);
                for (int channel = 0; channel < channels; channel++) {
                    int upper = (rgb >> (16 - 8 * channel)) & WHITE;
                    Depth.set(raster, at++, depth == Byte.SIZE ? upper : wide(row, from, channel, upper));
                }
            }
        }
        return raster;
    }

    private int colour(int[] row, int from) {
        int[] palette = meaning.palette();
        if (palette.length > 0) {
            return row[from] < palette.length ? palette[row[from]] : 0;
        }
        int first = sample(row, from, 0);
        if (meaning.colours() == 1) {
            return rgb(first, first, first);
        }
        int second = sample(row, from, 1);
        int third = sample(row, from, 2);
        if (meaning.colours() == 3) {
            return rgb(first, second, third);
        }
        int paper = WHITE - sample(row, from, 3);
        return rgb(printed(first, paper), printed(second, paper), printed(third, paper));
    }

    /** What is left of light by an ink where black leaves so much. */
    private int printed(int ink, int paper) {
        return meaning.isRoundedUp() ? paper - ((ink * paper) >> 8) : (WHITE - ink) * paper / WHITE;
    }

    private int sample(int[] row, int from, int band) {
        int value = eightBits(row[from + band], bits[band]);
        if (!image.isAlphaPremultiplied()) {
            return value;
        }
        int opacity = eightBits(row[from + meaning.colours()], bits[band]);
        return opacity == 0 ? 0 : Math.min(WHITE, (value * WHITE + opacity / 2) / opacity);
    }

    /** Returns 16 bits whose upper byte is the given one, so that a file has the same bytes at either depth. */
    private int wide(int[] row, int from, int channel, int upper) throws IOException {
        int band = meaning.colours() == 1 ? 0 : channel;
        if (row[from + band] < 0) {
            throw new UnknownFormatException(
                    "it has negative samples, which are measurements without a defined black; read them as an array");
        }
        long value = sixteenBits(row[from + band], bits[band]);
        if (image.isAlphaPremultiplied()) {
            int opacity = sixteenBits(row[from + meaning.colours()], bits[band]);
            value = opacity == 0 ? 0 : (value * WIDE_WHITE + opacity / 2) / opacity;
        }
        int least = upper << Byte.SIZE;
        return (int) Math.max(least, Math.min(least + WHITE, value));
    }

    private static int sixteenBits(int value, int bits) {
        long white = (1L << bits) - 1;
        return bits == Short.SIZE ? value : (int) (((long) value * WIDE_WHITE + white / 2) / white);
    }

    private static int eightBits(int value, int bits) {
        return bits >= Byte.SIZE ? value >> (bits - Byte.SIZE) : value * WHITE / ((1 << bits) - 1);
    }

    private static int rgb(int red, int green, int blue) {
        return red << 16 | green << 8 | blue;
    }
}
