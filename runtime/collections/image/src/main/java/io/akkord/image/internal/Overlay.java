package io.akkord.image.internal;

import io.akkord.image.raster.Box;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.Mask;
import io.akkord.image.raster.Raster;
import java.util.List;
import java.util.Locale;
import java.util.function.IntBinaryOperator;

/** Draws boxes, masks and captions on a color copy of a raster. Lines and letters grow with the image. */
public final class Overlay {

    /** These are the colors of Okabe and Ito, which people with a color vision deficiency can tell apart. */
    private static final int[] COLOURS = {0xE69F00, 0x56B4E9, 0x009E73, 0xF0E442, 0x0072B2, 0xD55E00, 0xCC79A7};

    private static final int WHITE = 0xFFFFFF;
    private static final int OPAQUE = 255;
    private static final int PIXELS_PER_LINE = 250;
    private static final int PIXELS_PER_LETTER = 45;
    private static final int SMALLEST_LETTER = 9;

    private final Raster canvas;

    public Overlay(Raster image) {
        canvas = Raster.black(image.width(), image.height(), 3);
        int copies = 3 / image.channels();
        for (int at = 0; at < canvas.pixels().length; at++) {
            canvas.pixels()[at] = image.pixels()[at / copies];
        }
    }

    public Raster boxes(List<Box> boxes) {
        int line = Math.max(1, longerSide() / PIXELS_PER_LINE);
        for (Box box : boxes) {
            int colour = colourOf(box.label().hashCode());
            int left = (int) Math.round(box.x());
            int top = (int) Math.round(box.y());
            int width = (int) Math.round(box.width());
            int height = (int) Math.round(box.height());
            fill(left, top, width, line, colour);
            fill(left, top + height - line, width, line, colour);
            fill(left, top, line, height, colour);
            fill(left + width - line, top, line, height, colour);
            label(String.format(Locale.ROOT, "%s %.2f", box.label(), box.score()), left, top, colour);
        }
        return canvas;
    }

    public Raster mask(Mask mask) {
        if (mask.width() != canvas.width() || mask.height() != canvas.height()) {
            throw new ImageException("it has " + canvas.width() + "x" + canvas.height() + " pixels, but the mask has "
                    + mask.width() + "x" + mask.height() + "; draw a mask on the image that it was computed for");
        }
        int pixel = 0;
        for (int at = 0; at < mask.runs().length; at += 2) {
            int index = mask.runs()[at];
            int end = pixel + mask.runs()[at + 1];
            for (int each = pixel; index > 0 && each < end; each++) {
                blend(each, colourOf(index - 1), OPAQUE / 2);
            }
            pixel = end;
        }
        return canvas;
    }

    public Raster caption(String text) {
        label(text, 0, 0, WHITE);
        return canvas;
    }

    /** Writes black letters on a colored field above a point, or as near to that as the image allows. */
    private void label(String text, int x, int y, int colour) {
        Raster ink = Lettering.of(text, Math.max(SMALLEST_LETTER, longerSide() / PIXELS_PER_LETTER));
        int left = Math.max(0, Math.min(x, canvas.width() - ink.width()));
        int top = Math.max(0, y - ink.height());
        fill(left, top, ink.width(), ink.height(), colour);
        paint(left, top, ink.width(), ink.height(), 0, (column, row) -> ink.sample(column, row, 0));
    }

    private void fill(int left, int top, int width, int height, int colour) {
        paint(left, top, width, height, colour, (column, row) -> OPAQUE);
    }

    private void paint(int left, int top, int width, int height, int colour, IntBinaryOperator opacity) {
        for (int y = Math.max(0, top); y < Math.min(canvas.height(), (long) top + height); y++) {
            for (int x = Math.max(0, left); x < Math.min(canvas.width(), (long) left + width); x++) {
                blend(y * canvas.width() + x, colour, opacity.applyAsInt(x - left, y - top));
            }
        }
    }

    private void blend(int pixel, int colour, int opacity) {
        byte[] samples = canvas.pixels();
        for (int channel = 0; channel < 3; channel++) {
            int at = 3 * pixel + channel;
            int paint = (colour >> (16 - 8 * channel)) & 0xff;
            samples[at] = (byte) ((paint * opacity + (samples[at] & 0xff) * (OPAQUE - opacity)) / OPAQUE);
        }
    }

    private int longerSide() {
        return Math.max(canvas.width(), canvas.height());
    }

    private static int colourOf(int index) {
        return COLOURS[Math.floorMod(index, COLOURS.length)];
    }
}
