package io.akkord.image.internal.kernel;

import io.akkord.image.raster.Raster;
import java.util.Random;
import java.util.function.IntUnaryOperator;

/**
 * A small picture in the form in which files store it, made at random, and what people see of it.
 *
 * @param kind what the samples of a pixel are
 * @param bits of a sample
 * @param isClear whether one sample more says how opaque a pixel is
 * @param samples of each pixel together, rows from the top
 * @param palette as many colours as samples can name, red, green and blue together; empty without one
 */
record Drawing(Kind kind, int width, int height, int bits, boolean isClear, int[] samples, int[] palette) {

    enum Kind {
        GREY(1),
        PALETTE(1),
        COLOURS(3),
        INKS(4);

        private final int samples;

        Kind(int samples) {
            this.samples = samples;
        }
    }

    static Drawing of(Random random, Kind kind, int bits, boolean isClear) {
        int width = 1 + random.nextInt(21);
        int height = 1 + random.nextInt(13);
        int bands = kind.samples + (isClear ? 1 : 0);
        int[] palette = kind == Kind.PALETTE ? random.ints(3L << bits, 0, 256).toArray() : new int[0];
        int[] samples = random.ints((long) width * height * bands, 0, 1 << bits).toArray();
        return new Drawing(kind, width, height, bits, isClear, samples, palette);
    }

    int bands() {
        return kind.samples + (isClear ? 1 : 0);
    }

    /** What a reader should give: transparency is ignored, of 16 bits the upper 8 count. */
    Raster picture(boolean isGrey) {
        Raster picture = Raster.black(width, height, isGrey ? 1 : 3);
        for (int pixel = 0; pixel < width * height; pixel++) {
            for (int channel = 0; channel < picture.channels(); channel++) {
                picture.pixels()[pixel * picture.channels() + channel] = (byte) seen(pixel * bands(), channel);
            }
        }
        return picture;
    }

    /** What a reader that keeps the depth should give. */
    Raster fullPicture(boolean isGrey) {
        if (bits <= 8) {
            return picture(isGrey);
        }
        int channels = isGrey ? 1 : 3;
        short[] values = new short[width * height * channels];
        for (int at = 0; at < values.length; at++) {
            values[at] = (short) sixteenBits(samples[at / channels * bands() + at % channels % kind.samples]);
        }
        return Raster.of16Bits(width, height, channels, values);
    }

    private int sixteenBits(int sample) {
        return (int) Math.round(sample * 65_535.0 / ((1 << bits) - 1));
    }

    private int seen(int at, int channel) {
        return switch (kind) {
            case GREY -> eightBits(samples[at]);
            case PALETTE -> palette[3 * samples[at] + channel];
            case COLOURS -> eightBits(samples[at + channel]);
            case INKS -> (255 - eightBits(samples[at + channel])) * (255 - eightBits(samples[at + 3])) / 255;
        };
    }

    private int eightBits(int sample) {
        return bits > 8 ? sixteenBits(sample) >> 8 : sample * 255 / ((1 << bits) - 1);
    }

    /** The samples changed, what is seen not. */
    Drawing storedAs(IntUnaryOperator change) {
        int[] changed = java.util.Arrays.stream(samples).map(change).toArray();
        return new Drawing(kind, width, height, bits, isClear, changed, palette);
    }

    /** The rows one after the other, each in whole bytes and as many more as make its length a multiple. */
    byte[] rows(boolean isLittleEndian, int multiple) {
        int length = (width * bands() * bits + 7) / 8;
        int padded = (length + multiple - 1) / multiple * multiple;
        byte[] rows = new byte[padded * height];
        for (int i = 0; i < samples.length; i++) {
            int row = i / (width * bands());
            int bit = i % (width * bands()) * bits;
            int at = row * padded + bit / 8;
            if (bits == 16) {
                rows[at + (isLittleEndian ? 1 : 0)] = (byte) (samples[i] >> 8);
                rows[at + (isLittleEndian ? 0 : 1)] = (byte) samples[i];
            } else {
                for (int k = 0; k < bits; k++) {
                    int one = (samples[i] >> (bits - 1 - k)) & 1;
                    rows[row * padded + (bit + k) / 8] |= (byte) (one << (7 - (bit + k) % 8));
                }
            }
        }
        return rows;
    }
}
