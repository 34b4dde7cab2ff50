package io.akkord.image.internal.format;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.imageio.stream.ImageInputStream;

/** The format of an image file, by its first bytes: endings are often wrong. */
public enum ImageFormat {
    JPEG,
    PNG,
    WEBP,
    TIFF,
    BMP,
    GIF,
    OTHER;

    private static final List<String> HEIF = List.of("heic", "heix", "hevc", "mif1", "msf1", "avif", "avis");
    private static final String ATTRIBUTES = "\0\5\u0016\7";

    /** The stream has the format's order of bytes afterwards. */
    public static ImageFormat of(ImageInputStream in) throws IOException {
        if (TiffTags.begins(in, 0)) {
            return TIFF;
        }
        in.setByteOrder(ByteOrder.BIG_ENDIAN);
        if (hasAt(in, 0, "\u00ff\u00d8")) {
            return JPEG;
        } else if (hasAt(in, 0, "\u0089PNG")) {
            return PNG;
        } else if (hasAt(in, 0, "GIF8")) {
            in.setByteOrder(ByteOrder.LITTLE_ENDIAN);
            return GIF;
        }
        in.setByteOrder(ByteOrder.LITTLE_ENDIAN);
        if (hasAt(in, 0, "RIFF") && hasAt(in, 8, "WEBP")) {
            return WEBP;
        }
        return hasAt(in, 0, "BM") ? BMP : OTHER;
    }

    /** What a file is that nobody here reads. */
    static String nameOfUnknown(ImageInputStream in) throws IOException {
        if (hasAt(in, 4, "ftyp") && isHeif(in)) {
            return "it is HEIC or AVIF, which cannot be decoded; convert it to JPEG";
        } else if (hasAt(in, 0, ATTRIBUTES)) {
            return "it holds no image, but attributes that macOS keeps beside a file; delete it or leave it out";
        }
        return "its format is unknown; the supported formats are JPEG, PNG, TIFF, WebP, BMP and GIF";
    }

    /** Films begin in the same way. */
    private static boolean isHeif(ImageInputStream in) throws IOException {
        for (String brand : HEIF) {
            if (hasAt(in, 8, brand)) {
                return true;
            }
        }
        return false;
    }

    static boolean hasAt(ImageInputStream in, long at, String text) throws IOException {
        byte[] expected = text.getBytes(StandardCharsets.ISO_8859_1);
        in.seek(at);
        for (byte each : expected) {
            if (in.read() != (each & 0xff)) {
                return false;
            }
        }
        return true;
    }
}
