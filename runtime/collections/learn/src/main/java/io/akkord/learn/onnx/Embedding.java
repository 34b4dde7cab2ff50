package io.akkord.learn.onnx;

import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.Model;
import io.akkord.learn.onnx.internal.DeclaredPixels;
import io.akkord.learn.onnx.internal.LayerFeatures;
import io.akkord.learn.onnx.internal.LayerSource;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import io.akkord.learn.prepare.Preparation;
import io.akkord.learn.prepare.internal.PrepareAccess;
import io.akkord.storage.Storage;

/**
 * Extracts features from an inner layer of a pretrained image network, for transfer learning.
 *
 * <p>Use an embedding as a preprocessing step, or pass it to {@code ImageData.embedded}, which is much faster for many
 * images. The embedding only refers to the ONNX file, so workers must be able to read that file. The fitted model
 * contains the network up to the layer and no longer needs the file.
 *
 * <pre>{@code
 * Embedding embedding = Embedding.of("resnet.onnx", "avgpool", ImagePreprocessing.imageNet());
 * Dataset photos = Datasets.in(akkord).images("photos", 224, 224).embedded(embedding).classes();
 * Model model = embedding.before(akkord.compute(LogisticRegression.ofCost(1).fit(photos)));
 * }</pre>
 *
 * @param url the absolute path or URL of the ONNX file
 * @param layer the name of a node or its output
 * @param images the preprocessing that the network expects
 * @param digest the SHA-256 hash of the network up to the layer, which detects a changed file
 * @param width the number of features that the layer produces per image
 */
public record Embedding(String url, String layer, ImagePreprocessing images, String digest, int width)
        implements Preparation {
    private static final System.Logger LOG = System.getLogger(Embedding.class.getName());

    /**
     * Creates an embedding, reading and validating the network immediately.
     *
     * @param url the path or URL of an ONNX file
     * @param layer the name of a node or its output; the error for an unknown name lists candidates
     */
    public static Embedding of(String url, String layer, ImagePreprocessing images) {
        String place = Storage.absolute(url);
        return Recorded.value("the layer " + layer + " of " + place, () -> {
            byte[] network = LayerSource.cut(place, layer);
            LayerFeatures features = LayerFeatures.of(
                    network, DeclaredPixels.of(new OnnxFile(network)).complete(images));
            return new Embedding(place, layer, features.images(), features.digest(), features.width());
        });
    }

    /**
     * Returns a task that loads the network as a preprocessing step. Images in a pixel dataset are already stretched,
     * so the fitted step also stretches new images instead of cropping them.
     */
    @Override
    public Task<Transform> fit(Dataset data) {
        if (images.shorterSide() > 0 || images.letterbox().isPresent()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the embedding does not crop, because the dataset has already stretched its images;"
                            + " use images(...).embedded(embedding) to crop them, or withResize(0) to accept this");
        }
        return Task.call(LayerFeatures::load, source(), images.withResize(0), Pixels.of(data.layout()));
    }

    /**
     * Returns a model that accepts images by applying this embedding before the given model.
     *
     * @param fitted a model fitted to a dataset that {@code ImageData.embedded} created with this embedding
     */
    public Model before(Model fitted) {
        fitted.layout().requireSameAs(Layout.ofShape(width));
        LayerFeatures features = source().features(images);
        return PrepareAccess.INSTANCE.preparedModelOf(features.pixels().layout(), features, fitted);
    }

    private LayerSource source() {
        return new LayerSource(url, digest, layer);
    }
}
