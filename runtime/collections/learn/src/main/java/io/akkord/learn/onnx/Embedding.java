package io.akkord.learn.onnx;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.Model;
import io.akkord.learn.onnx.internal.LayerFeatures;
import io.akkord.learn.onnx.internal.LayerSource;
import io.akkord.learn.prepare.Preparation;
import io.akkord.learn.prepare.PreparedModel;
import io.akkord.storage.Storage;

/**
 * An inner layer of a pretrained image network, as the features of a new model. It is a step of a preparation, and it can be given
 * to {@code ImageData.embedded}, which is much faster for many images. It only names the file, which workers must be able to read.
 * The fitted model contains the network up to the layer, and no longer needs the file.
 *
 * @param digest the SHA-256 of the network up to the layer, by which a changed file is noticed
 * @param width how many numbers the layer gives for an image
 */
public record Embedding(String url, String layer, ImagePreprocessing images, String digest, int width)
        implements Preparation {
    private static final System.Logger LOG = System.getLogger(Embedding.class.getName());

    /**
     * Reads and checks the network now.
     *
     * @param url the path or URL of an ONNX file
     * @param layer the name of a node or of its output; the error for an unknown name lists candidates
     */
    public static Embedding of(String url, String layer, ImagePreprocessing images) {
        String place = Storage.absolute(url);
        LayerFeatures features = LayerFeatures.of(LayerSource.cut(place, layer), images);
        return new Embedding(place, layer, images, features.digest(), features.width());
    }

    /** The images of a dataset of pixels are already stretched, so the fitted model stretches new ones too and does not crop them. */
    @Override
    public Task<Transform> fit(Dataset data) {
        if (images.shorterSide() > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the embedding does not crop, because the dataset has already stretched its images;"
                            + " use images(...).embedded(embedding) to crop them, or withResize(0) to accept this");
        }
        return Task.call(LayerFeatures::load, source(), images.withResize(0), Pixels.of(data.layout()));
    }

    /** Returns a model that takes images, given one that was fitted to rows which {@code ImageData.embedded} made with this embedding. */
    public Model before(Model fitted) {
        fitted.layout().requireSameAs(Layout.ofShape(width));
        LayerFeatures features = source().features(images);
        return PreparedModel.of(features.pixels().layout(), features, fitted);
    }

    private LayerSource source() {
        return new LayerSource(url, digest, layer);
    }
}
