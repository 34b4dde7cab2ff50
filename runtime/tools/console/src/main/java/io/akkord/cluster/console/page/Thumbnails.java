package io.akkord.cluster.console.page;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.FileImageInputStream;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Makes small copies of photos, and remembers the latest, because a page asks for the same ones again. This class is thread-safe. */
final class Thumbnails {

    private static final int LONGER_SIDE = 480;
    private static final int MOST_KEPT = 64;

    private record Version(Path file, FileTime time) {}

    private final Map<Version, Optional<byte[]>> kept = new LinkedHashMap<>();

    /** Returns a JPEG, or nothing if the file cannot be decoded. */
    synchronized Optional<byte[]> of(Path file, FileTime time) {
        Optional<byte[]> thumbnail = kept.computeIfAbsent(new Version(file, time), version -> shrink(file));
        if (kept.size() > MOST_KEPT) {
            kept.remove(kept.keySet().iterator().next());
        }
        return thumbnail;
    }

    private static Optional<byte[]> shrink(Path file) {
        try (ImageInputStream in = new FileImageInputStream(file.toFile())) {
            Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
            return readers.hasNext() ? Optional.of(jpeg(read(readers.next(), in))) : Optional.empty();
        } catch (IOException | RuntimeException unreadable) {
            // The JDK's readers meet some damage with an unchecked exception.
            return Optional.empty();
        }
    }

    /** Skips rows and columns, so that a large photo takes little memory. */
    private static BufferedImage read(ImageReader reader, ImageInputStream in) throws IOException {
        try {
            reader.setInput(in, true, true);
            int step = Math.max(1, Math.max(reader.getWidth(0), reader.getHeight(0)) / LONGER_SIDE / 2);
            ImageReadParam param = reader.getDefaultReadParam();
            param.setSourceSubsampling(step, step, 0, 0);
            return reader.read(0, param);
        } finally {
            reader.dispose();
        }
    }

    private static byte[] jpeg(BufferedImage image) throws IOException {
        double scale = Math.min(1, (double) LONGER_SIDE / Math.max(image.getWidth(), image.getHeight()));
        BufferedImage small = new BufferedImage(
                Math.max(1, (int) (image.getWidth() * scale)),
                Math.max(1, (int) (image.getHeight() * scale)),
                BufferedImage.TYPE_INT_RGB);
        for (int y = 0; y < small.getHeight(); y++) {
            for (int x = 0; x < small.getWidth(); x++) {
                small.setRGB(x, y, mean(image, (int) (x / scale), (int) (y / scale)));
            }
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ImageOutputStream out = new MemoryCacheImageOutputStream(bytes)) {
            ImageIO.write(small, "jpeg", out);
        }
        return bytes.toByteArray();
    }

    /** Averages a square of four pixels. Java's own scaling needs a graphics environment, which a server may lack. */
    private static int mean(BufferedImage image, int x, int y) {
        int sum = 0;
        for (int corner = 0; corner < 4; corner++) {
            int column = Math.min(image.getWidth() - 1, x + corner % 2);
            int row = Math.min(image.getHeight() - 1, y + corner / 2);
            sum += (image.getRGB(column, row) >> 2) & 0x3f3f3f;
        }
        return sum;
    }
}
