package io.akkord.image.internal.format;

import java.io.IOException;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.imageio.stream.ImageInputStream;

/**
 * The numbers of the first directory of a TIFF file, which is also what EXIF is written in. BigTIFF has longer offsets and is
 * read too.
 */
public final class TiffTags {

    static final int WIDTH = 256;
    static final int HEIGHT = 257;
    static final int BITS = 258;
    static final int COMPRESSION = 259;
    public static final int PHOTOMETRIC = 262;
    public static final int ORIENTATION = 274;
    static final int SAMPLES = 277;
    static final int PLANES = 284;
    static final int PREDICTOR = 317;
    public static final int EXTRA_SAMPLES = 338;
    static final int SAMPLE_FORMAT = 339;

    public static final int COLOUR_MAP = 320;

    /** A way of compression. */
    static final int LINES_WITHOUT_ENDS = 2;

    /** The first of the kinds of colours that only OpenCV takes for red, green and blue. */
    static final int CIE_LAB = 8;

    static final int LONG = 4;
    /** This type and those above have 8 bytes, and are in BigTIFF only. */
    static final int LONG8 = 16;

    private static final int MOST_TAGS = 4096;

    private static final int SUBFILE_TYPE = 254;
    private static final int REDUCED_OR_MASK = 1 | 4;
    /** As many as a palette of 8 bits has; longer ones say where samples are. */
    private static final int MOST_VALUES = 3 * 256;

    private static final int[] SIZES = {0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4, 0, 0, 8, 8, 8};

    private final Map<Integer, long[]> values = new HashMap<>();

    /** Where the offset of the next directory is. */
    private long end;

    private TiffTags() {}

    /** Whether a TIFF file begins here. */
    static boolean begins(ImageInputStream in, long at) throws IOException {
        in.seek(at);
        int first = in.read();
        if ((first != 'I' && first != 'M') || in.read() != first) {
            return false;
        }
        in.setByteOrder(first == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        int version = in.readUnsignedShort();
        return version == 42 || version == BigTiff.VERSION;
    }

    /** Reads what {@link #begins} here. Offsets count from there. */
    public static TiffTags read(ImageInputStream in, long at) throws IOException {
        in.seek(at + 2);
        boolean big = in.readUnsignedShort() == BigTiff.VERSION;
        in.seek(at + (big ? 8 : 4));
        return directory(in, at + (big ? in.readLong() : in.readUnsignedInt()), at, big);
    }

    /** Returns where the directories of the first pages begin. Thumbnails and masks are no pages. */
    static List<Long> pages(ImageInputStream in, int most) throws IOException {
        in.seek(2);
        boolean big = in.readUnsignedShort() == BigTiff.VERSION;
        List<Long> pages = new ArrayList<>();
        Set<Long> seen = new HashSet<>();
        long link = big ? 8 : 4;
        while (pages.size() < most) {
            in.seek(link);
            long next = big ? in.readLong() : in.readUnsignedInt();
            if (next == 0 || !seen.add(next)) {
                break;
            }
            TiffTags tags = directory(in, next, 0, big);
            if (pages.isEmpty() || (tags.get(SUBFILE_TYPE, 0) & REDUCED_OR_MASK) == 0) {
                pages.add(next);
            }
            link = tags.end;
        }
        return pages;
    }

    private static TiffTags directory(ImageInputStream in, long directory, long at, boolean big) throws IOException {
        TiffTags tags = new TiffTags();
        in.seek(directory);
        long count = big ? in.readLong() : in.readUnsignedShort();
        if (count < 0 || count > MOST_TAGS) {
            throw new IOException("its header declares " + count + " tags");
        }
        long first = in.getStreamPosition();
        tags.end = first + count * (big ? 20 : 12);
        for (int i = 0; i < count; i++) {
            tags.readTag(in, first + (long) i * (big ? 20 : 12), at, big);
        }
        return tags;
    }

    private void readTag(ImageInputStream in, long place, long start, boolean big) throws IOException {
        in.seek(place);
        int tag = in.readUnsignedShort();
        int type = in.readUnsignedShort();
        long count = big ? in.readLong() : in.readUnsignedInt();
        int size = size(type);
        if (size == 0 || count < 1) {
            return;
        }
        if (count * size > (big ? 8 : 4)) {
            in.seek(start + (big ? in.readLong() : in.readUnsignedInt()));
        }
        long[] numbers = new long[(int) Math.min(count, MOST_VALUES)];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = number(in, size);
        }
        values.put(tag, numbers);
    }

    /** Bytes of a value of a type; 0 if there is no such type. */
    static int size(int type) {
        return type < SIZES.length ? SIZES[type] : 0;
    }

    private static long number(ImageInputStream in, int size) throws IOException {
        return switch (size) {
            case 1 -> in.readUnsignedByte();
            case 2 -> in.readUnsignedShort();
            case 4 -> in.readUnsignedInt();
            default -> in.readLong();
        };
    }

    /** The first number of a tag. */
    public int get(int tag, int otherwise) {
        long[] numbers = all(tag);
        return numbers.length == 0 ? otherwise : Math.toIntExact(numbers[0]);
    }

    /** The numbers of a tag, none if it is not there. */
    public long[] all(int tag) {
        return values.getOrDefault(tag, new long[0]);
    }
}
