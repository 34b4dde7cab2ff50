package io.akkord.legacy.learn;

import io.akkord.image.Image;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.internal.convert.ImageFiles;
import io.akkord.learn.internal.convert.ImageFiles.Decoded;
import io.akkord.learn.internal.convert.ImageFiles.Labelled;
import io.akkord.learn.internal.image.FittedImage;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.onnx.internal.LayerFeatures;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The operations on image files of releases 0.2 and 0.3, which keep only 8 bits of a sample. */
public final class EightBitImages {

    private EightBitImages() {}

    public static Decoded decode(Pixels pixels, List<Labelled> images, boolean skipsDamaged) throws IOException {
        return ImageFiles.pixelsOfAny(withEightBits(pixels), images, skipsDamaged);
    }

    public static Decoded embed(Transform embedding, List<Labelled> images, boolean skipsDamaged) throws IOException {
        return ImageFiles.embedded(
                embedding, withEightBits(((LayerFeatures) embedding).pixels()), images, skipsDamaged);
    }

    public static Predictions predict(Model model, List<StoredFile> images) throws IOException {
        Pixels pixels = withEightBits(Pixels.of(model.layout()));
        double[][] rows = new double[images.size()][];
        for (int i = 0; i < rows.length; i++) {
            rows[i] = FittedImage.row(
                    ImageFiles.withoutLayers(Image.read(images.get(i))), pixels, model.imagePreprocessing());
        }
        return model.predict(Rows.of(rows));
    }

    private static Pixels withEightBits(Pixels pixels) {
        return new Pixels(pixels.channels(), pixels.height(), pixels.width(), Optional.of(Byte.SIZE));
    }
}
