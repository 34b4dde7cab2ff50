package io.akkord.learn.internal.convert;

import io.akkord.api.Session;
import io.akkord.image.Image;
import io.akkord.image.Images;
import io.akkord.image.Processed;
import io.akkord.image.internal.EncodedImage;
import io.akkord.image.raster.ImageException;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.internal.image.FittedImage;
import io.akkord.learn.onnx.internal.LayerFeatures;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Contains the operations that turn image files into rows. */
public final class ImageFiles {

    /** Decoding is slow, so more would leave workers idle. */
    private static final int MOST_OF_A_TASK = 256;

    /** A file with its class. */
    public record Labelled(StoredFile file, String label) {}

    /** @param damage what is wrong with the images that are left out */
    public record Decoded(Examples examples, List<String> damage) {}

    private ImageFiles() {}

    /** Lists images, and reports a failure as one of learning. */
    public static List<StoredFile> list(Session session, String fileFolderOrGlob) {
        try {
            return Images.in(session).list(fileFolderOrGlob);
        } catch (ImageException e) {
            throw new LearnException(String.valueOf(e.getMessage()), e);
        }
    }

    /** What one task takes. */
    public static <T> List<List<T>> batches(List<T> images, Layout layout, long mostBytes) {
        return Slices.of(images, Math.min(MOST_OF_A_TASK, Slices.rowsOfEach(images.size(), layout, mostBytes)));
    }

    /** Returns the pixels of images. A file that cannot be fetched says nothing of its image, and is never left out. */
    public static Decoded pixelsOf(Pixels pixels, List<Labelled> images, boolean skipsDamaged) throws IOException {
        return examples(image -> FittedImage.row(image, pixels, Optional.empty()), images, skipsDamaged);
    }

    /** Does the same as {@link #pixelsOf}, but keeps only what a network makes of each image. */
    public static Decoded embeddingsOf(Transform embedding, List<Labelled> images, boolean skipsDamaged)
            throws IOException {
        return examples(embedder(embedding, ((LayerFeatures) embedding).pixels()), images, skipsDamaged);
    }

    /** Does the same as {@link #pixelsOf} in stored graphs, which ignore transparency and further pages. */
    public static Decoded pixelsOfAny(Pixels pixels, List<Labelled> images, boolean skipsDamaged) throws IOException {
        return examples(image -> FittedImage.row(withoutLayers(image), pixels, Optional.empty()), images, skipsDamaged);
    }

    /** Does the same as {@link #embeddingsOf} in stored graphs. */
    public static Decoded embeddingsOfAny(Transform embedding, List<Labelled> images, boolean skipsDamaged)
            throws IOException {
        return embedded(embedding, ((LayerFeatures) embedding).pixels(), images, skipsDamaged);
    }

    /** As above, with these pixels instead of the layer's own. */
    public static Decoded embedded(Transform layer, Pixels pixels, List<Labelled> images, boolean skipsDamaged)
            throws IOException {
        return examples(embedder(layer, pixels).compose(ImageFiles::withoutLayers), images, skipsDamaged);
    }

    private static Function<Image, double[]> embedder(Transform layer, Pixels pixels) {
        return image -> layer.apply(Rows.of(FittedImage.row(image, pixels, layer.imagePreprocessing())))
                .row(0);
    }

    public static Image withoutLayers(Image image) {
        return new Image(image.name(), EncodedImage.withoutLayers(image.name(), image.bytes()));
    }

    /** A file that is too large to be read counts as damaged, like one that is too large to be decoded. */
    static Image read(StoredFile file) throws IOException {
        try {
            return Image.read(file);
        } catch (ImageException e) {
            // The query of a URL may hold a signature, which must not reach the results.
            String name = Storage.isUrl(file.url()) ? Storage.resolve(file.url(), "") : file.url();
            return new Image(name, EncodedImage.failingWith(String.valueOf(e.getMessage())));
        }
    }

    private static Decoded examples(Function<Image, double[]> reader, List<Labelled> images, boolean skipsDamaged)
            throws IOException {
        List<double[]> rows = new ArrayList<>();
        List<String> labels = new ArrayList<>();
        List<String> damage = new ArrayList<>();
        for (Labelled image : images) {
            Processed<double[]> row = read(image.file()).process(reader);
            if (row.value() != null) {
                rows.add(row.value());
                labels.add(image.label());
            } else if (skipsDamaged) {
                damage.add(row.damage());
            } else {
                throw new LearnException(row.damage() + "; repair or remove it, or call skippingDamaged");
            }
        }
        return new Decoded(Examples.ofClasses(Rows.of(rows.toArray(double[][]::new)), labels), damage);
    }
}
