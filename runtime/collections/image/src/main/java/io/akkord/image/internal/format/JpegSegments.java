package io.akkord.image.internal.format;

import java.io.EOFException;
import java.io.IOException;
import java.util.function.IntPredicate;
import javax.imageio.stream.ImageInputStream;

/** The segments of a JPEG file that stand before its samples. What some programs put between them is passed over, as decoders do. */
final class JpegSegments {

    static final int START_OF_SCAN = 0xda;

    private static final int PREFIX = 0xff;
    private static final int END = 0xd9;

    private JpegSegments() {}

    /** Whether the file begins as JPEG files do. */
    static boolean isJpeg(ImageInputStream in) throws IOException {
        in.seek(0);
        return in.read() == PREFIX && in.read() == 0xd8;
    }

    /** Whether a marker begins a frame, which says how large the image is. */
    static boolean beginsFrame(int marker) {
        return marker >= 0xc0 && marker <= 0xcf && marker != 0xc4 && marker != 0xc8 && marker != 0xcc;
    }

    /**
     * Goes to the content of the next segment of a kind.
     *
     * @return how long it is; -1 if there is none before the samples
     */
    static int find(ImageInputStream in, IntPredicate marker) throws IOException {
        while (true) {
            int found = next(in);
            if (marker.test(found)) {
                return Math.max(0, in.readUnsignedShort() - 2);
            }
            if (found == START_OF_SCAN || found == END) {
                return -1;
            }
            boolean alone = (found >= 0xd0 && found <= 0xd8) || found == 1;
            if (!alone) {
                in.seek(in.getStreamPosition() + in.readUnsignedShort());
            }
        }
    }

    /** A marker begins with a byte of ones, or several. A zero behind it says that it is none. */
    private static int next(ImageInputStream in) throws IOException {
        int before = 0;
        for (int read = in.read(); read >= 0; read = in.read()) {
            if (before == PREFIX && read != PREFIX && read != 0) {
                return read;
            }
            before = read;
        }
        throw new EOFException("it ends before its samples");
    }
}
