package io.akkord.learn.convert;

import io.akkord.api.internal.Recorded;
import io.akkord.image.ImageBag;
import io.akkord.image.Images;
import io.akkord.image.kernel.Kernel;
import io.akkord.image.kernel.Picture;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.onnx.OnnxModel;
import io.akkord.learn.onnx.internal.LayerFeatures;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Images as rows: each is stretched or cropped to one size. */
public final class ImageFiles {

    private static final System.Logger LOG = System.getLogger(ImageFiles.class.getName());

    /** Decoding is slow, so more would leave workers idle. */
    private static final int MOST_OF_A_TASK = 256;

    private static final long MOST_BYTES = 1 << 30;

    /** A file with its class. */
    public record Labelled(StoredFile file, String label) {}

    /** @param damage what is wrong with the images that are left out */
    public record Decoded(Examples examples, List<String> damage) {}

    private interface RowReader {
        double[] read(StoredFile file) throws IOException;
    }

    private ImageFiles() {}

    /** One image, or those anywhere below a folder in the order of their paths. What is hidden is left out, and other files with a warning. */
    public static List<StoredFile> below(String url) {
        String place = Storage.absolute(url);
        return Recorded.value("the images below " + place, () -> list(place));
    }

    private static List<StoredFile> list(String place) {
        try {
            Storage storage = Storage.guarded();
            Optional<StoredFile> single = storage.find(place);
            return single.isPresent()
                    ? List.of(single.get())
                    : imagesAmong(storage.files(place, Integer.MAX_VALUE), place);
        } catch (IOException e) {
            throw new LearnException("cannot list the images: " + e.getMessage(), e);
        }
    }

    private static List<StoredFile> imagesAmong(List<StoredFile> files, String folder) {
        List<StoredFile> seen = files.stream()
                .filter(file -> !file.url().substring(folder.length()).contains("/."))
                .sorted(Comparator.comparing(StoredFile::url))
                .toList();
        List<StoredFile> images =
                seen.stream().filter(file -> Images.isImage(file.name())).toList();
        if (images.isEmpty()) {
            throw new LearnException("there is no image in or below " + folder
                    + "; specify a directory with files such as .jpg or .png");
        }
        seen.stream()
                .filter(file -> !Images.isImage(file.name()))
                .findFirst()
                .ifPresent(file -> LOG.log(
                        System.Logger.Level.WARNING,
                        "skipped files whose names do not indicate a supported image format: {0} files such as {1}",
                        seen.size() - images.size(),
                        file.url()));
        return images;
    }

    /** What one task takes. */
    public static <T> List<List<T>> batches(List<T> images, Layout layout, long mostBytes) {
        return Slices.of(images, Math.min(MOST_OF_A_TASK, Slices.rowsOfEach(images.size(), layout, mostBytes)));
    }

    /** For workers. A file that cannot be fetched says nothing of its image, and is never left out. */
    public static Decoded decode(Pixels pixels, List<Labelled> images, boolean skipsDamaged) throws IOException {
        return examples(file -> row(pixels, 0, file), images, skipsDamaged);
    }

    /** For workers. Does the same as {@link #decode}, but keeps only what a network makes of each image. */
    public static Decoded embed(Transform embedding, List<Labelled> images, boolean skipsDamaged) throws IOException {
        LayerFeatures layer = (LayerFeatures) embedding;
        return examples(
                file -> layer.apply(Rows.of(row(layer.pixels(), layer.images().shorterSide(), file)))
                        .row(0),
                images,
                skipsDamaged);
    }

    private static Decoded examples(RowReader reader, List<Labelled> images, boolean skipsDamaged) throws IOException {
        List<double[]> rows = new ArrayList<>();
        List<String> labels = new ArrayList<>();
        List<String> damage = new ArrayList<>();
        for (Labelled image : images) {
            try {
                rows.add(reader.read(image.file()));
                labels.add(image.label());
            } catch (ImageException e) {
                if (!skipsDamaged) {
                    throw new LearnException(e.getMessage() + "; repair or remove it, or call skippingDamaged", e);
                }
                damage.add(String.valueOf(e.getMessage()));
            }
        }
        return new Decoded(Examples.ofClasses(Rows.of(rows.toArray(double[][]::new)), labels), damage);
    }

    /** For workers. */
    public static Predictions predict(Model model, List<StoredFile> images) throws IOException {
        Pixels pixels = Pixels.of(model.layout());
        double[][] rows = new double[images.size()][];
        for (int i = 0; i < rows.length; i++) {
            rows[i] = row(pixels, shorterSide(model), images.get(i));
        }
        return model.predict(Rows.of(rows));
    }

    /** Returns the length to which the model wants the shorter side resized before a crop, or 0 if it takes stretched images. */
    public static int shorterSide(Model model) {
        ModelParts parts = ModelParts.of(model);
        if (!parts.steps().isEmpty() && parts.steps().get(0) instanceof LayerFeatures layer) {
            return layer.images().shorterSide();
        }
        return parts.core() instanceof OnnxModel network
                ? network.images().map(ImagePreprocessing::shorterSide).orElse(0)
                : 0;
    }

    private static double[] row(Pixels pixels, int shorterSide, StoredFile file) throws IOException {
        if (file.size() > MOST_BYTES) {
            throw new ImageException("the image " + file.url() + " has more than 1 GiB");
        }
        byte[] encoded = Storage.guarded().read(file, 0, (int) file.size());
        Picture picture = Kernel.best().decode(file.url(), encoded, ImageBag.MOST_PIXELS);
        try {
            if (shorterSide == 0) {
                picture = picture.apply(new ImageStep.Resize(pixels.width(), pixels.height(), ImageStep.Filter.AREA));
            }
            if (pixels.channels() == 1) {
                picture = picture.apply(new ImageStep.Grey());
            }
            return pixels.row(
                    shorterSide == 0 ? picture.raster() : CentreCrop.of(picture.raster(), shorterSide, pixels));
        } finally {
            picture.close();
        }
    }
}
