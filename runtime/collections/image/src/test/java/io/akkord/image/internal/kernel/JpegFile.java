package io.akkord.image.internal.kernel;

import io.akkord.image.TestImages;
import io.akkord.image.raster.Raster;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Random;

/** JPEG files with what cameras and programs put in front of the samples, which changes none of them. */
final class JpegFile {

    private static final byte[] LIGHT =
            ICC_Profile.getInstance(ColorSpace.CS_LINEAR_RGB).getData();

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    private JpegFile() {}

    static OddImage of(Random random) {
        Raster drawn = TestImages.of(
                1 + random.nextInt(30), 1 + random.nextInt(30), random.nextBoolean() ? 3 : 1, random.nextLong());
        byte[] plain;
        if (random.nextBoolean()) {
            try (Picture picture = Kernel.load().of(drawn)) {
                plain = picture.encode("jpeg", 50 + random.nextInt(51));
            }
        } else {
            plain = TestImages.encode(drawn, "jpeg");
        }
        int orientation = random.nextInt(9);
        boolean profile = drawn.channels() == 3 && random.nextBoolean();
        // Rare, since decoders complain of it aloud.
        int padding = random.nextInt(100) == 0 ? 1 + random.nextInt(3) : 0;
        byte[] file = new JpegFile().write(plain, orientation, profile, padding);
        String name = "%s, orientation %d, profile %s, padding %d.jpg".formatted(drawn, orientation, profile, padding);
        try (Picture picture = Kernel.load().decode("plain.jpg", plain, 1000)) {
            return new OddImage(name, file, picture.raster(), orientation);
        }
    }

    /** Returns a file that stores a raster and says how the camera was held. */
    static byte[] of(Raster stored, int orientation) {
        return new JpegFile().write(TestImages.encode(stored, "jpeg"), orientation, false, 0);
    }

    private byte[] write(byte[] plain, int orientation, boolean hasProfile, int padding) {
        bytes.write(plain, 0, 2);
        segment(0xe1, "http://ns.adobe.com/xap/1.0/\0", "<x/>".getBytes(StandardCharsets.US_ASCII));
        if (orientation > 0) {
            segment(0xe1, "Exif\0\0", OddImage.exif(orientation));
        }
        if (hasProfile) {
            segment(0xe2, "ICC_PROFILE\0\1\1", LIGHT);
        }
        bytes.writeBytes(new byte[padding]);
        bytes.write(plain, 2, plain.length - 2);
        return bytes.toByteArray();
    }

    private void segment(int marker, String name, byte[] content) {
        int length = 2 + name.length() + content.length;
        bytes.writeBytes(new byte[] {(byte) 0xff, (byte) marker, (byte) (length >> 8), (byte) length});
        bytes.writeBytes(name.getBytes(StandardCharsets.ISO_8859_1));
        bytes.writeBytes(content);
    }
}
