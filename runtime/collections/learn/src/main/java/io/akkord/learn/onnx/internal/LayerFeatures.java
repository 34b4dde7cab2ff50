package io.akkord.learn.onnx.internal;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.internal.fitting.Digests;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import io.akkord.learn.onnx.internal.format.OnnxCheck;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/**
 * Replaces the pixels of an image by what a layer of a network gives for it.
 *
 * @param network an ONNX file whose only output is that layer
 * @param digest of that file
 * @param width how many numbers the layer gives
 */
public record LayerFeatures(byte[] network, String digest, ImagePreprocessing images, Pixels pixels, int width)
        implements Transform {
    private static final String FILE = "network.onnx";

    public LayerFeatures {
        OnnxCheck.requireSelfContained(network);
    }

    /** Runs the network once, because files rarely declare the shapes of their inner layers. */
    public static LayerFeatures of(byte[] network, ImagePreprocessing images) {
        OnnxCheck.requireSelfContained(network);
        OnnxJar.require();
        try (OnnxSession session = new OnnxSession(network)) {
            Layout layout = session.inputs(Optional.of(images)).layout();
            int width = compute(session, images, new double[layout.width()]).length;
            return new LayerFeatures(network, Digests.of(network), images, Pixels.of(layout), width);
        }
    }

    /** For workers. */
    public static Transform load(LayerSource source, ImagePreprocessing images, Pixels given) {
        return source.features(images).taking(given);
    }

    private LayerFeatures taking(Pixels given) {
        if (!pixels.layout().equals(given.layout())) {
            throw new LearnException("the images have the shape "
                    + given.layout().shape() + ", but the embedding takes "
                    + pixels.layout().shape() + "; give the dataset these channels, this height and this width");
        }
        return this;
    }

    /** Takes one image at a time, so that its last bits do not depend on the other rows. */
    static double[] compute(OnnxSession session, ImagePreprocessing images, double[] image) {
        ModelInputs inputs = session.inputs(Optional.of(images));
        double[] batch = session.run(
                inputs, Rows.of(1, image.length, image), inputs.layout(), result -> OnnxSession.numbers(result.get(0)));
        return Arrays.copyOf(batch, batch.length / inputs.batchFor(1));
    }

    @Override
    public Optional<ImagePreprocessing> imagePreprocessing() {
        return Optional.of(images);
    }

    @Override
    public Layout layout() {
        return Layout.ofShape(width);
    }

    @Override
    public Rows apply(Rows rows) {
        OnnxJar.require();
        EmbeddingCache cache = WorkerEnvironment.current().shared(EmbeddingCache.class, EmbeddingCache::new);
        double[] all = Rows.allocate(rows.count(), width);
        for (int row = 0; row < rows.count(); row++) {
            double[] features = cache.featuresOf(this, rows.row(row));
            if (features.length != width) {
                throw new LearnException("the layer gives " + features.length + " numbers for one image and " + width
                        + " for another; choose a layer of a fixed size");
            }
            System.arraycopy(features, 0, all, row * width, width);
        }
        return Rows.of(rows.count(), width, all);
    }

    public void write(ModelWriter out) throws IOException {
        SavedPreprocessing.write(images, out);
        out.file(FILE, network);
    }

    public static LayerFeatures read(ModelReader in) throws IOException {
        return of(in.file(FILE), SavedPreprocessing.read(in)).taking(Pixels.of(in.layout()));
    }
}
