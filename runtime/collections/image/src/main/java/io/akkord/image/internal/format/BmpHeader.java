package io.akkord.image.internal.format;

import java.io.IOException;
import javax.imageio.stream.ImageInputStream;

/** The header of a BMP file, in the form of Windows or the older one of OS/2. */
final class BmpHeader {

    private static final int OS2 = 12;
    private static final int COLOURS = 24;
    private static final int PLACE = 14;

    private BmpHeader() {}

    static ImageHeader read(ImageInputStream in) throws IOException {
        in.seek(PLACE);
        long size = in.readUnsignedInt();
        boolean old = size == OS2;
        int width = old ? in.readUnsignedShort() : in.readInt();
        // Rows from the top have a negative height.
        int height = old ? in.readUnsignedShort() : Math.abs(in.readInt());
        in.readUnsignedShort();
        int bits = in.readUnsignedShort();
        if (bits > Byte.SIZE) {
            return new ImageHeader(ImageFormat.BMP, width, height, false, bits == COLOURS && !old);
        }
        int colours = 0;
        if (!old) {
            in.seek(PLACE + 32);
            colours = in.readInt();
        }
        in.seek(PLACE + size);
        return new ImageHeader(
                ImageFormat.BMP, width, height, isGrey(in, colours == 0 ? 1 << bits : colours, old), false);
    }

    private static boolean isGrey(ImageInputStream in, int colours, boolean old) throws IOException {
        for (int i = 0; i < colours; i++) {
            int blue = in.readUnsignedByte();
            int green = in.readUnsignedByte();
            int red = in.readUnsignedByte();
            if (red != green || green != blue) {
                return false;
            }
            if (!old) {
                in.readUnsignedByte();
            }
        }
        return true;
    }
}
