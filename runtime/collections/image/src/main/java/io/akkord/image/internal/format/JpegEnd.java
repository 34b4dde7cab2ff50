package io.akkord.image.internal.format;

import io.akkord.image.raster.ImageException;
import java.io.IOException;

/** Whether a JPEG file ends with its image: decoders give one that was cut off, with the rest of it grey, and say nothing. */
public final class JpegEnd {

    private static final int END = 0xd9;

    private JpegEnd() {}

    /** Refuses a JPEG file without the marker of its end behind the first scan; others are no business of this. */
    public static void check(String name, byte[] encoded) {
        try (ByteInput in = new ByteInput(encoded)) {
            if (!JpegSegments.isJpeg(in)) {
                return;
            }
            // Thumbnails, which have ends of their own, lie in segments before the samples.
            if (JpegSegments.find(in, marker -> marker == JpegSegments.START_OF_SCAN) >= 0) {
                for (int at = encoded.length - 2; at >= in.getStreamPosition(); at--) {
                    if ((encoded[at] & 0xff) == 0xff && (encoded[at + 1] & 0xff) == END) {
                        return;
                    }
                }
            }
        } catch (IOException e) {
            // It ends even before.
        }
        throw new ImageException(
                "the image " + name + " is damaged: it was truncated after " + encoded.length + " bytes");
    }
}
