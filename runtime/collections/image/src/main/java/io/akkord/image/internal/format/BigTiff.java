package io.akkord.image.internal.format;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.imageio.stream.ImageInputStream;

/**
 * BigTIFF for readers that know TIFF only. The two differ in the length of offsets: where all are below 4 GiB, another
 * directory at the end, with short ones, makes a TIFF file of it.
 */
final class BigTiff {

    static final int VERSION = 43;

    private static final long MOST_BYTES = 0xffffffffL;
    private static final int MOST_TAGS = 4096;
    private static final int TAG_BYTES = 12;

    /** A tag with its values in a form that TIFF has. */
    private record Tag(int number, int type, int count, byte[] values) {}

    private final ImageInputStream in;
    private final ByteOrder order;

    private BigTiff(ImageInputStream in) {
        this.in = in;
        this.order = in.getByteOrder();
    }

    /** A file that {@link TiffTags#begins} as one of both, as TIFF. */
    static ImageInputStream asTiff(ImageInputStream in) throws IOException {
        in.seek(2);
        return in.readUnsignedShort() == VERSION ? new BigTiff(in).retouched() : new PatchedFile(in, Map.of());
    }

    private ImageInputStream retouched() throws IOException {
        long end = in.length();
        byte[] directory = directory(tags(), end);
        if (end + directory.length > MOST_BYTES) {
            throw new IOException("it is a BigTIFF of " + end + " bytes; the limit is 4 GiB");
        }
        ByteBuffer head = ByteBuffer.allocate(8).order(order);
        head.put((byte) (order == ByteOrder.LITTLE_ENDIAN ? 'I' : 'M')).put(head.get(0));
        head.putShort((short) 42).putInt((int) end);
        return new PatchedFile(in, Map.of(0L, head.array(), end, directory));
    }

    private List<Tag> tags() throws IOException {
        in.seek(8);
        in.seek(in.readLong());
        long count = in.readLong();
        if (count < 0 || count > MOST_TAGS) {
            throw new IOException("its header declares " + count + " tags");
        }
        long first = in.getStreamPosition();
        List<Tag> tags = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            in.seek(first + 20L * i);
            tags.add(tag());
        }
        return tags;
    }

    private Tag tag() throws IOException {
        int number = in.readUnsignedShort();
        int type = in.readUnsignedShort();
        int size = TiffTags.size(type);
        long count = in.readLong();
        if (count < 0 || count * size > in.length()) {
            throw new IOException("its tag " + number + " has " + count + " values");
        }
        if (count * size > 8) {
            in.seek(in.readLong());
        }
        boolean wide = type >= TiffTags.LONG8;
        ByteBuffer values = ByteBuffer.allocate((int) count * (wide ? 4 : size)).order(order);
        if (wide) {
            for (int i = 0; i < count; i++) {
                values.putInt((int) in.readLong());
            }
        } else {
            in.readFully(values.array());
        }
        return new Tag(number, wide ? TiffTags.LONG : type, (int) count, values.array());
    }

    private byte[] directory(List<Tag> tags, long place) {
        int length = 2 + TAG_BYTES * tags.size() + 4;
        int values = tags.stream().mapToInt(tag -> tag.values.length).sum();
        ByteBuffer bytes = ByteBuffer.allocate(length + values).order(order);
        bytes.putShort((short) tags.size());
        int next = length;
        for (Tag tag : tags) {
            int after = bytes.position() + TAG_BYTES;
            bytes.putShort((short) tag.number).putShort((short) tag.type).putInt(tag.count);
            if (tag.values.length <= 4) {
                bytes.put(tag.values);
            } else {
                bytes.putInt((int) (place + next));
                bytes.position(next).put(tag.values);
                next += tag.values.length;
            }
            bytes.position(after);
        }
        return bytes.array();
    }
}
