package io.akkord.image.internal.kernel;

import io.akkord.image.internal.kernel.Drawing.Kind;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.zip.CRC32;
import java.util.zip.DeflaterOutputStream;

/** PNG files of every kind that the format knows, but for interlaced ones. */
final class PngFile {

    private static final int[] GREYS = {1, 2, 4, 8, 16};
    private static final int[] NAMES = {1, 2, 4, 8};

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    private PngFile() {}

    static OddImage of(Random random) throws IOException {
        Kind kind = Kind.values()[random.nextInt(3)];
        boolean clear = kind != Kind.PALETTE && random.nextInt(3) == 0;
        int bits = switch (kind) {
            case PALETTE -> NAMES[random.nextInt(4)];
            case GREY -> clear ? 8 << random.nextInt(2) : GREYS[random.nextInt(5)];
            default -> 8 << random.nextInt(2);
        };
        Drawing drawing = Drawing.of(random, kind, bits, clear);
        int orientation = random.nextInt(9);
        byte[] file = new PngFile().write(drawing, random.nextBoolean(), orientation);
        String name = "%s of %d bits, %s, orientation %d.png".formatted(kind, bits, clear, orientation);
        return new OddImage(name, file, drawing.fullPicture(kind == Kind.GREY && !clear), orientation);
    }

    private byte[] write(Drawing drawing, boolean hasClearColour, int orientation) throws IOException {
        bytes.writeBytes(new byte[] {(byte) 0x89, 'P', 'N', 'G', 13, 10, 26, 10});
        chunk("IHDR", out -> {
            out.writeInt(drawing.width());
            out.writeInt(drawing.height());
            out.write(drawing.bits());
            out.write(colourType(drawing));
            out.write(new byte[3]);
        });
        if (drawing.kind() == Kind.PALETTE) {
            chunk("PLTE", out -> {
                for (int each : drawing.palette()) {
                    out.write(each);
                }
            });
        }
        if (hasClearColour && !drawing.isClear()) {
            // The first name, or the darkest colour, is not to be seen.
            int length = drawing.kind() == Kind.PALETTE ? 1 : 2 * drawing.bands();
            chunk("tRNS", out -> out.write(new byte[length]));
        }
        if (orientation > 0) {
            chunk("eXIf", out -> out.write(OddImage.exif(orientation)));
        }
        chunk("IDAT", out -> out.write(packed(drawing)));
        chunk("IEND", out -> {});
        return bytes.toByteArray();
    }

    private static int colourType(Drawing drawing) {
        return switch (drawing.kind()) {
            case PALETTE -> 3;
            case GREY -> drawing.isClear() ? 4 : 0;
            default -> drawing.isClear() ? 6 : 2;
        };
    }

    /** Each row begins with the number of its filter, which is none. */
    private static byte[] packed(Drawing drawing) throws IOException {
        byte[] rows = drawing.rows(false, 1);
        int length = rows.length / drawing.height();
        var packed = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(packed)) {
            for (int y = 0; y < drawing.height(); y++) {
                out.write(0);
                out.write(rows, y * length, length);
            }
        }
        return packed.toByteArray();
    }

    private interface Content {
        void writeTo(DataOutputStream out) throws IOException;
    }

    private void chunk(String type, Content content) throws IOException {
        var inner = new ByteArrayOutputStream();
        inner.writeBytes(type.getBytes(StandardCharsets.US_ASCII));
        content.writeTo(new DataOutputStream(inner));
        CRC32 sum = new CRC32();
        sum.update(inner.toByteArray());
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(inner.size() - 4);
        out.write(inner.toByteArray());
        out.writeInt((int) sum.getValue());
    }
}
