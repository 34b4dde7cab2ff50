package io.akkord.image.internal.format;

import java.io.IOException;
import javax.imageio.stream.ImageInputStream;

/** The chunks of a PNG file: a length, a type of four letters, the content, a sum. */
final class PngChunks {

    private static final int FIRST = 8;

    private PngChunks() {}

    /** Where the content of the first chunk of a type begins; -1 if there is none before another type. */
    static long find(ImageInputStream in, String type, String before) throws IOException {
        long at = FIRST;
        while (!ImageFormat.hasAt(in, at + 4, type)) {
            if (ImageFormat.hasAt(in, at + 4, before)) {
                return -1;
            }
            in.seek(at);
            at += 12 + in.readUnsignedInt();
        }
        return at + 8;
    }
}
