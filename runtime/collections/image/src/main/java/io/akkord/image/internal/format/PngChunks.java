package io.akkord.image.internal.format;

import java.io.IOException;
import java.util.Optional;
import javax.imageio.stream.ImageInputStream;

/** The chunks of a PNG file: a length, a type of four letters, the content, a sum. */
public final class PngChunks {

    private static final int FIRST = 8;
    private static final int COLOUR_TYPE = 25;
    private static final int PALETTE = 3;
    private static final int WITH_ALPHA = 4;
    private static final int MOST_COLOURS = 256;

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

    public static boolean hasPalette(ImageInputStream in) throws IOException {
        in.seek(COLOUR_TYPE);
        return in.readUnsignedByte() == PALETTE;
    }

    public static boolean hasAlphaChannel(ImageInputStream in) throws IOException {
        in.seek(COLOUR_TYPE);
        return (in.readUnsignedByte() & WITH_ALPHA) != 0;
    }

    /** The content of the chunk that makes colors transparent in a file without an alpha channel. */
    public static Optional<byte[]> transparency(ImageInputStream in) throws IOException {
        long at = find(in, "tRNS", "IDAT");
        if (at < 0) {
            return Optional.empty();
        }
        in.seek(at - 8);
        byte[] content = new byte[(int) Math.min(in.readUnsignedInt(), MOST_COLOURS)];
        in.seek(at);
        in.readFully(content);
        return Optional.of(content);
    }
}
