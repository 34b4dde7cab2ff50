package io.akkord.learn.vision;

import io.akkord.image.Image;
import io.akkord.image.raster.Raster;
import io.akkord.learn.Python;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.IntBinaryOperator;

/** Generated networks with the shapes of real ones, and images for them. The networks are written once for all tests. */
final class Networks {
    private static final Path FOLDER = Path.of("target", "vision-networks").toAbsolutePath();
    private static boolean areWritten;

    private Networks() {}

    static synchronized String file(String name) {
        try {
            if (!areWritten) {
                Python.run("onnx_vision.py", Files.createDirectories(FOLDER));
                areWritten = true;
            }
            return FOLDER.resolve(name + ".onnx").toString();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static OnnxNetwork load(String name) {
        return OnnxNetwork.load(file(name));
    }

    static Image plain(String name, int width, int height, int rgb) {
        return drawn(name, width, height, (x, y) -> rgb);
    }

    static Image drawn(String name, int width, int height, IntBinaryOperator rgb) {
        Raster raster = Raster.black(width, height, 3);
        for (int at = 0; at < raster.pixels().length; at++) {
            raster.pixels()[at] = (byte) (rgb.applyAsInt(at / 3 % width, at / 3 / width) >> (16 - 8 * (at % 3)));
        }
        return Image.of(name, raster);
    }

    /** Writes a red, a green and a blue photo, and between them one that is cut off. */
    static String photos(Path folder) throws IOException {
        plain("", 9, 7, 0xff0000).write(folder + "/a.png");
        plain("", 9, 7, 0x00ff00).write(folder + "/c.png");
        plain("", 9, 7, 0x0000ff).write(folder + "/more/d.png");
        Path broken = Path.of(plain("", 9, 7, 0).write(folder + "/b.jpg").file());
        byte[] whole = Files.readAllBytes(broken);
        Files.write(broken, Arrays.copyOf(whole, whole.length - 4));
        return Storage.absolute(folder.toString());
    }
}
