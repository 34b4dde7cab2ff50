package io.akkord.image.internal.kernel;

import io.akkord.image.raster.Raster;
import java.nio.ByteBuffer;

/**
 * An image file as some program writes it.
 *
 * @param picture what people see, if it were upright
 * @param orientation what the file says of that, 1 to 8 as EXIF has it; 0 if nothing
 */
record OddImage(String name, byte[] file, Raster picture, int orientation) {

    /** The tags that cameras write, of which there is one. */
    static byte[] exif(int orientation) {
        return ByteBuffer.allocate(26)
                .put(new byte[] {'M', 'M', 0, 42, 0, 0, 0, 8, 0, 1})
                .putShort((short) 274)
                .putShort((short) 3)
                .putInt(1)
                .putShort((short) orientation)
                .array();
    }

    /** What people see. By the names of EXIF: which side of the picture the first row and the first column are. */
    Raster upright() {
        boolean onItsSide = orientation >= 5;
        Raster upright = Depth.blackLike(
                picture,
                onItsSide ? picture.height() : picture.width(),
                onItsSide ? picture.width() : picture.height());
        for (int row = 0; row < picture.height(); row++) {
            for (int column = 0; column < picture.width(); column++) {
                int right = picture.width() - 1 - column;
                int below = picture.height() - 1 - row;
                int[] place = switch (orientation) {
                    case 2 -> new int[] {right, row};
                    case 3 -> new int[] {right, below};
                    case 4 -> new int[] {column, below};
                    case 5 -> new int[] {row, column};
                    case 6 -> new int[] {below, column};
                    case 7 -> new int[] {below, right};
                    case 8 -> new int[] {row, right};
                    default -> new int[] {column, row};
                };
                for (int channel = 0; channel < picture.channels(); channel++) {
                    int at = (place[1] * upright.width() + place[0]) * picture.channels() + channel;
                    Depth.set(upright, at, picture.value(column, row, channel));
                }
            }
        }
        return upright;
    }
}
