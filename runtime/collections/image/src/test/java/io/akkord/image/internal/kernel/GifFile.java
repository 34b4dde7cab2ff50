package io.akkord.image.internal.kernel;

import io.akkord.image.internal.kernel.Drawing.Kind;
import io.akkord.image.raster.Raster;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;

/** GIF files whose image is a part of their screen and has a clear colour. */
final class GifFile {

    private static final int COLOURS = 128;
    private static final int CLEAR_TABLE = COLOURS;
    private static final int END = COLOURS + 1;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    private GifFile() {}

    static OddImage of(Random random) {
        Drawing drawing = Drawing.of(random, Kind.PALETTE, 7, false);
        int left = random.nextInt(4);
        int top = random.nextInt(4);
        int background = random.nextInt(COLOURS);
        int clear = random.nextBoolean() ? drawing.samples()[0] : -1;
        Raster screen = Raster.black(left + drawing.width() + 1, top + drawing.height(), 3);
        for (int pixel = 0; pixel < screen.width() * screen.height(); pixel++) {
            int x = pixel % screen.width() - left;
            int y = pixel / screen.width() - top;
            boolean isInside = x >= 0 && y >= 0 && x < drawing.width();
            int colour = isInside ? drawing.samples()[y * drawing.width() + x] : background;
            for (int channel = 0; channel < 3; channel++) {
                screen.pixels()[3 * pixel + channel] =
                        (byte) drawing.palette()[3 * (colour == clear ? background : colour) + channel];
            }
        }
        byte[] file = new GifFile().write(drawing, screen, left, top, background, clear);
        return new OddImage("at %d,%d, clear %d.gif".formatted(left, top, clear), file, screen, 0);
    }

    private byte[] write(Drawing drawing, Raster screen, int left, int top, int background, int clear) {
        put('G', 'I', 'F', '8', '9', 'a', screen.width(), 0, screen.height(), 0, 0xf6, background, 0);
        put(drawing.palette());
        if (clear >= 0) {
            put(0x21, 0xf9, 4, 1, 0, 0, clear, 0);
        }
        put(0x2c, left, 0, top, 0, drawing.width(), 0, drawing.height(), 0, 0, 7);
        // Codes have 8 bits as long as the table is emptied often enough.
        int[] samples = drawing.samples();
        for (int from = 0; from < samples.length; from += 100) {
            int[] some = Arrays.copyOfRange(samples, from, Math.min(samples.length, from + 100));
            put(some.length + 1, CLEAR_TABLE);
            put(some);
        }
        put(1, END, 0, 0x3b);
        return bytes.toByteArray();
    }

    private void put(int... values) {
        for (int value : values) {
            bytes.write(value);
        }
    }
}
