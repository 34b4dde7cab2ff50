package io.akkord.image.internal.kernel;

import io.akkord.image.internal.kernel.Drawing.Kind;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Random;

/** BMP files, not compressed, with the header of Windows or the older one of OS/2. */
final class BmpFile {

    private static final int[] BITS = {1, 4, 8, 24};

    private BmpFile() {}

    static OddImage of(Random random) {
        int bits = BITS[random.nextInt(BITS.length)];
        boolean old = random.nextBoolean();
        boolean fromTop = !old && random.nextBoolean();
        Drawing drawing = Drawing.of(random, bits == 24 ? Kind.COLOURS : Kind.PALETTE, Math.min(bits, 8), false);
        boolean grey = bits < 24 && random.nextBoolean();
        if (grey) {
            for (int i = 0; i < drawing.palette().length; i++) {
                drawing.palette()[i] = drawing.palette()[i / 3 * 3];
            }
        }
        String name = "%d bits, OS/2 %s, from the top %s, grey %s.bmp".formatted(bits, old, fromTop, grey);
        return new OddImage(name, write(drawing, bits, old, fromTop), drawing.picture(grey), 0);
    }

    private static byte[] write(Drawing drawing, int bits, boolean old, boolean fromTop) {
        byte[] rows = drawing.rows(true, 4);
        int header = old ? 12 : 40;
        int begin = 14 + header + drawing.palette().length / 3 * (old ? 3 : 4);
        ByteBuffer file = ByteBuffer.allocate(begin + rows.length).order(ByteOrder.LITTLE_ENDIAN);
        file.put((byte) 'B').put((byte) 'M').putInt(file.capacity()).putInt(0).putInt(begin);
        file.putInt(header);
        if (old) {
            file.putShort((short) drawing.width()).putShort((short) drawing.height());
        } else {
            file.putInt(drawing.width()).putInt(fromTop ? -drawing.height() : drawing.height());
        }
        file.putShort((short) 1).putShort((short) bits);
        file.position(14 + header);
        for (int i = 0; i < drawing.palette().length; i += 3) {
            file.put((byte) drawing.palette()[i + 2])
                    .put((byte) drawing.palette()[i + 1])
                    .put((byte) drawing.palette()[i]);
            if (!old) {
                file.put((byte) 0);
            }
        }
        int length = rows.length / drawing.height();
        for (int y = 0; y < drawing.height(); y++) {
            file.put(rows, (fromTop ? y : drawing.height() - 1 - y) * length, length);
        }
        if (bits == 24) {
            swapRedAndBlue(file.array(), begin, length, drawing.width());
        }
        return file.array();
    }

    private static void swapRedAndBlue(byte[] file, int begin, int length, int width) {
        for (int row = begin; row < file.length; row += length) {
            for (int at = row; at < row + 3 * width; at += 3) {
                byte red = file[at];
                file[at] = file[at + 2];
                file[at + 2] = red;
            }
        }
    }
}
