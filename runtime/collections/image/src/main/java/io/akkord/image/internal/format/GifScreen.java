package io.akkord.image.internal.format;

import io.akkord.image.raster.Raster;
import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.util.Arrays;
import javax.imageio.stream.ImageInputStream;

/**
 * What a GIF file shows first: its first image somewhere on a screen, of which the background is seen beside the image and
 * where that is clear.
 */
public final class GifScreen {

    private static final int HEADER = 13;
    private static final int EXTENSION = 0x21;
    private static final int IMAGE = 0x2c;
    private static final byte OPAQUE = -1;

    /** Transparent pixels have the color of the background. */
    public record Frame(Raster colours, Raster opacity) {}

    private final ImageInputStream in;
    private final int width;
    private final int height;
    private final int colours;
    private final int background;

    /** Reads the header; the stream has the format's order of bytes. */
    public GifScreen(ImageInputStream in) throws IOException {
        this.in = in;
        in.seek(6);
        this.width = in.readUnsignedShort();
        this.height = in.readUnsignedShort();
        int flags = in.readUnsignedByte();
        this.colours = (flags & 0x80) == 0 ? 0 : 2 << (flags & 7);
        this.background = in.readUnsignedByte();
    }

    ImageHeader header() {
        return new ImageHeader(ImageFormat.GIF, width, height, false, false);
    }

    public Frame read() throws IOException {
        Raster screen = screen();
        Raster opacity = Raster.black(width, height, 1);
        seekImage();
        int left = in.readUnsignedShort();
        int top = in.readUnsignedShort();
        BufferedImage image = JdkReader.read(in, reader -> reader.read(0));
        if (left + image.getWidth() > width || top + image.getHeight() > height) {
            throw new IOException("its image reaches beyond its screen");
        }
        IndexColorModel colours = (IndexColorModel) image.getColorModel();
        Arrays.fill(opacity.pixels(), colours.getTransparentPixel() < 0 ? OPAQUE : 0);
        for (int y = 0; y < image.getHeight(); y++) {
            for (int x = 0; x < image.getWidth(); x++) {
                int number = image.getRaster().getSample(x, y, 0);
                if (number != colours.getTransparentPixel()) {
                    set(screen, (top + y) * width + left + x, colours.getRGB(number));
                    opacity.pixels()[(top + y) * width + left + x] = OPAQUE;
                }
            }
        }
        return new Frame(screen, opacity);
    }

    private Raster screen() throws IOException {
        Raster screen = Raster.black(width, height, 3);
        if (background < colours) {
            in.seek(HEADER + 3L * background);
            int colour = in.readUnsignedByte() << 16 | in.readUnsignedByte() << 8 | in.readUnsignedByte();
            for (int pixel = 0; pixel < width * height; pixel++) {
                set(screen, pixel, colour);
            }
        }
        return screen;
    }

    private static void set(Raster screen, int pixel, int colour) {
        screen.pixels()[3 * pixel] = (byte) (colour >> 16);
        screen.pixels()[3 * pixel + 1] = (byte) (colour >> 8);
        screen.pixels()[3 * pixel + 2] = (byte) colour;
    }

    /** Passes over what stands before the first image. */
    private void seekImage() throws IOException {
        in.seek(HEADER + 3L * colours);
        if (nextBlock() != IMAGE) {
            throw new IOException("it has no image");
        }
    }

    boolean hasSecondImage() throws IOException {
        seekImage();
        in.seek(in.getStreamPosition() + 4 * Short.BYTES);
        int flags = in.readUnsignedByte();
        long palette = (flags & 0x80) == 0 ? 0 : 3L * (2 << (flags & 7));
        // The size of the codes precedes the data.
        in.seek(in.getStreamPosition() + palette + 1);
        skipData();
        return nextBlock() == IMAGE;
    }

    /** Returns the kind of the next block that is no extension. */
    private int nextBlock() throws IOException {
        int block = in.readUnsignedByte();
        while (block == EXTENSION) {
            in.readUnsignedByte();
            skipData();
            block = in.readUnsignedByte();
        }
        return block;
    }

    private void skipData() throws IOException {
        for (int length = in.readUnsignedByte(); length > 0; length = in.readUnsignedByte()) {
            in.seek(in.getStreamPosition() + length);
        }
    }
}
