package io.akkord.image.internal.kernel;

import io.akkord.image.internal.kernel.Drawing.Kind;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** TIFF and BigTIFF files, not compressed, in strips. */
final class TiffFile {

    private static final int SHORT = 3;
    private static final int LONG = 4;
    private static final Map<Kind, int[]> BITS = Map.of(
            Kind.GREY, new int[] {1, 4, 8, 10, 12, 14, 16},
            Kind.PALETTE, new int[] {1, 4, 8},
            Kind.COLOURS, new int[] {8, 10, 12, 16},
            Kind.INKS, new int[] {8});

    private final ByteOrder order;
    private final boolean isBig;
    private final Map<Integer, int[]> tags = new TreeMap<>();

    private TiffFile(ByteOrder order, boolean isBig) {
        this.order = order;
        this.isBig = isBig;
    }

    static OddImage of(Random random) {
        Kind kind = Kind.values()[random.nextInt(4)];
        int bits = BITS.get(kind)[random.nextInt(BITS.get(kind).length)];
        boolean clear = bits % 8 == 0 && kind != Kind.PALETTE && random.nextInt(3) == 0;
        Drawing drawing = Drawing.of(random, kind, bits, clear);
        // The JDK refuses negatives with 9 to 15 bits.
        boolean negative = kind == Kind.GREY && !clear && (bits <= 8 || bits == 16) && random.nextBoolean();
        int orientation = random.nextInt(9);
        TiffFile file = new TiffFile(
                random.nextBoolean() ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN, random.nextInt(4) == 0);
        file.describe(drawing, negative, orientation);
        Drawing stored = negative ? drawing.storedAs(sample -> (1 << bits) - 1 - sample) : drawing;
        String name = "%s of %d bits, transparency %s, negative %s, %s, big %s, orientation %d.tif"
                .formatted(kind, bits, clear, negative, file.order, file.isBig, orientation);
        byte[] bytes = file.write(stored, 1 + random.nextInt(drawing.height()));
        return new OddImage(name, bytes, drawing.fullPicture(kind == Kind.GREY), orientation);
    }

    private void describe(Drawing drawing, boolean negative, int orientation) {
        int[] bits = new int[drawing.bands()];
        Arrays.fill(bits, drawing.bits());
        tags.put(256, new int[] {drawing.width()});
        tags.put(257, new int[] {drawing.height()});
        tags.put(258, bits);
        tags.put(259, new int[] {1});
        int photometric = switch (drawing.kind()) {
            case GREY -> negative ? 0 : 1;
            case COLOURS -> 2;
            case PALETTE -> 3;
            case INKS -> 5;
        };
        tags.put(262, new int[] {photometric});
        if (orientation > 0) {
            tags.put(274, new int[] {orientation});
        }
        tags.put(277, new int[] {drawing.bands()});
        if (drawing.kind() == Kind.PALETTE) {
            int colours = drawing.palette().length / 3;
            tags.put(
                    320,
                    IntStream.range(0, 3 * colours)
                            .map(i -> drawing.palette()[i % colours * 3 + i / colours] << 8)
                            .toArray());
        }
        if (drawing.isClear()) {
            tags.put(338, new int[] {2});
        }
    }

    private byte[] write(Drawing drawing, int rowsOfStrip) {
        byte[] rows = drawing.rows(order == ByteOrder.LITTLE_ENDIAN, 1);
        int length = rows.length / drawing.height() * rowsOfStrip;
        int strips = (rows.length + length - 1) / length;
        int head = isBig ? 16 : 8;
        tags.put(273, IntStream.range(0, strips).map(i -> head + i * length).toArray());
        tags.put(278, new int[] {rowsOfStrip});
        tags.put(
                279,
                IntStream.range(0, strips)
                        .map(i -> Math.min(length, rows.length - i * length))
                        .toArray());
        ByteBuffer file = ByteBuffer.allocate(1 << 16).order(order);
        byte mark = (byte) (order == ByteOrder.LITTLE_ENDIAN ? 'I' : 'M');
        file.put(mark).put(mark).putShort((short) (isBig ? 43 : 42));
        if (isBig) {
            file.putShort((short) 8).putShort((short) 0);
        }
        offset(file, head + rows.length + rows.length % 2);
        file.put(rows).position(head + rows.length + rows.length % 2);
        directory(file);
        return Arrays.copyOf(file.array(), file.position());
    }

    private void offset(ByteBuffer file, int value) {
        if (isBig) {
            file.putLong(value);
        } else {
            file.putInt(value);
        }
    }

    private void directory(ByteBuffer file) {
        if (isBig) {
            file.putLong(tags.size());
        } else {
            file.putShort((short) tags.size());
        }
        int room = isBig ? 8 : 4;
        int beyond = file.position() + tags.size() * (4 + 2 * room) + room;
        for (Map.Entry<Integer, int[]> tag : tags.entrySet()) {
            int[] values = tag.getValue();
            boolean small = tag.getKey() != 273 && tag.getKey() != 279;
            file.putShort(tag.getKey().shortValue()).putShort((short) (small ? SHORT : LONG));
            offset(file, values.length);
            int after = file.position() + room;
            if (values.length * (small ? 2 : 4) > room) {
                offset(file, beyond);
                file.position(beyond);
            }
            for (int value : values) {
                if (small) {
                    file.putShort((short) value);
                } else {
                    file.putInt(value);
                }
            }
            beyond = Math.max(beyond, file.position());
            file.position(after);
        }
        file.position(beyond);
    }
}
