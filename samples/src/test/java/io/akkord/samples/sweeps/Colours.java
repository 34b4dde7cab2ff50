package io.akkord.samples.sweeps;

import io.akkord.image.Image;
import io.akkord.image.raster.Raster;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.learn.onnx.internal.format.OnnxWriter;
import io.akkord.learn.vision.Decoder;
import io.akkord.learn.vision.ImageModel;
import io.akkord.learn.vision.Label;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A network that names the strongest colour of an image, and a photo of each colour. */
final class Colours {
    static final List<String> NAMES = List.of("red", "green", "blue");

    private Colours() {}

    /** Writes {@code colours.onnx} and the directory {@code photos}, and returns the path of the network. */
    static String saveIn(String folder) throws IOException {
        Path photos = Files.createDirectories(Path.of(folder, "photos"));
        for (int channel = 0; channel < NAMES.size(); channel++) {
            Raster pixel = Raster.black(1, 1, 3);
            pixel.pixels()[channel] = (byte) 255;
            Files.write(
                    photos.resolve(channel + ".bmp"), Image.of("photo", pixel).bytes());
        }
        return Files.write(Path.of(folder, "colours.onnx"), network("colours")).toString();
    }

    static byte[] network(String output) {
        OnnxWriter writer = new OnnxWriter(List.of(3, 2, 2));
        writer.add("GlobalAveragePool");
        writer.add("Flatten");
        return writer.finish(output, 3);
    }

    static ImageModel<List<Label>> load(String network) {
        return ImageModel.of(OnnxNetwork.load(network), ImagePreprocessing.stretched(2, 2), Decoder.labels(1))
                .withClasses(NAMES);
    }
}
