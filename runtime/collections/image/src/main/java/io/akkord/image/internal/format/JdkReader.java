package io.akkord.image.internal.format;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;

/** The JDK's readers of image files, kept from changing colours, and from marking files as read. */
public final class JdkReader {

    private static final int PROFILE = 0xe2;
    /** What readers pass over. */
    private static final byte[] OTHER = "none".getBytes(StandardCharsets.US_ASCII);

    private static final String PROFILE_NAME = "ICC_PROFILE";

    private JdkReader() {}

    /** What is done with a reader. */
    public interface Use<T> {
        T with(ImageReader reader) throws IOException;
    }

    /**
     * Has something done with the reader of a file.
     *
     * @throws IOException if there is none for its format, or the file is damaged
     */
    public static <T> T read(ImageInputStream file, Use<T> use) throws IOException {
        ImageFormat format = ImageFormat.of(file);
        ImageInputStream in = switch (format) {
            case JPEG -> withoutProfile(file);
            case PNG -> withoutClearColour(file);
            case TIFF -> tiff(file);
            default -> new PatchedFile(file, Map.of());
        };
        Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
        if (!readers.hasNext()) {
            throw new UnknownFormatException(
                    format == ImageFormat.OTHER ? ImageFormat.nameOfUnknown(in) : "the JDK does not read " + format);
        }
        ImageReader reader = readers.next();
        try {
            reader.setInput(in, true, true);
            return use.with(reader);
        } finally {
            reader.dispose();
        }
    }

    private static ImageInputStream tiff(ImageInputStream in) throws IOException {
        if (TiffTags.read(in, 0).get(TiffTags.PHOTOMETRIC, 0) >= TiffTags.CIE_LAB) {
            throw new UnknownFormatException("its colors are neither RGB nor CMYK; convert it first");
        }
        return BigTiff.asTiff(in);
    }

    /** The reader of PNG files fails on parts of images of which one colour is clear. */
    private static ImageInputStream withoutClearColour(ImageInputStream in) throws IOException {
        long clear = PngChunks.find(in, "tRNS", "IDAT");
        return new PatchedFile(in, clear < 0 ? Map.of() : Map.of(clear - 4, OTHER));
    }

    /** The reader of JPEG files takes colours to those of a screen if it finds a profile; here samples are what is stored. */
    private static ImageInputStream withoutProfile(ImageInputStream in) throws IOException {
        Map<Long, byte[]> others = new HashMap<>();
        in.seek(2);
        for (int length; (length = JpegSegments.find(in, marker -> marker == PROFILE)) >= 0; ) {
            long begin = in.getStreamPosition();
            if (ImageFormat.hasAt(in, begin, PROFILE_NAME)) {
                others.put(begin, OTHER);
            }
            in.seek(begin + length);
        }
        return new PatchedFile(in, others);
    }
}
