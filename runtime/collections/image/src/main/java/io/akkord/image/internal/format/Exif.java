package io.akkord.image.internal.format;

import java.io.IOException;
import java.util.Optional;
import javax.imageio.stream.ImageInputStream;

/** Where image files have what cameras say beside the samples: it is written as the tags of a TIFF file. */
public final class Exif {

    private static final int APPLICATION = 0xe1;
    private static final int CHUNKS_OF_WEBP = 12;
    private static final String BEFORE = "Exif\0\0";

    private Exif() {}

    /** The tags, if the file has any. */
    public static Optional<TiffTags> read(ImageInputStream in) throws IOException {
        long at = switch (ImageFormat.of(in)) {
            case TIFF -> 0;
            case JPEG -> inJpeg(in);
            case PNG -> PngChunks.find(in, "eXIf", "IEND");
            case WEBP -> inWebp(in);
            default -> -1;
        };
        return at >= 0 && TiffTags.begins(in, at) ? Optional.of(TiffTags.read(in, at)) : Optional.empty();
    }

    /** Other things stand in segments of the same kind. */
    private static long inJpeg(ImageInputStream in) throws IOException {
        in.seek(2);
        for (int length; (length = JpegSegments.find(in, marker -> marker == APPLICATION)) >= 0; ) {
            long begin = in.getStreamPosition();
            if (ImageFormat.hasAt(in, begin, BEFORE)) {
                return begin + BEFORE.length();
            }
            in.seek(begin + length);
        }
        return -1;
    }

    /** Chunks have even lengths. Some programs write the mark of JPEG files here too. */
    private static long inWebp(ImageInputStream in) throws IOException {
        in.seek(4);
        long end = in.readUnsignedInt() + 8;
        for (long at = CHUNKS_OF_WEBP; at + 8 < end; ) {
            if (ImageFormat.hasAt(in, at, "EXIF")) {
                return at + 8 + (ImageFormat.hasAt(in, at + 8, BEFORE) ? BEFORE.length() : 0);
            }
            in.seek(at + 4);
            long length = in.readUnsignedInt();
            at += 8 + length + (length & 1);
        }
        return -1;
    }
}
