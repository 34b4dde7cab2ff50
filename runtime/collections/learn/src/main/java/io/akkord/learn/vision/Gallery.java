package io.akkord.learn.vision;

import io.akkord.image.Processed;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.Require;
import java.util.List;

/**
 * Finds the named embeddings that are most similar to another, such as the known faces that resemble a new one. The search
 * is exact, and compares by cosine similarity. A gallery is immutable and thread-safe, and the functions of bags, tables and
 * streams can capture it.
 *
 * <pre>{@code
 * ImageModel<float[]> embedder = ImageModel.of(
 *         OnnxNetwork.load("face.onnx"), ImagePreprocessing.stretched(112, 112), Decoder.embedding());
 * Gallery gallery = Gallery.of(embedder.predict(Images.in(akkord).read("known")).toList());
 * Label best = gallery.nearest(embedder.apply(Image.read("query.jpg")), 1).get(0);
 * }</pre>
 */
public final class Gallery {

    private final List<String> names;

    /** The embeddings follow each other, each scaled to a length of 1. */
    private final float[] vectors;

    private Gallery(List<String> names, float[] vectors) {
        this.names = names;
        this.vectors = vectors;
    }

    /**
     * Creates a gallery from the results of an embedding model. Several entries may have the same name.
     *
     * @throws LearnException if there is no entry, an image was damaged, or the embeddings differ in length
     */
    public static Gallery of(List<Processed<float[]>> entries) {
        Require.atLeast("the number of entries in a gallery", entries.size(), 1);
        int width = embeddingOf(entries.getFirst()).length;
        float[] vectors = new float[Math.multiplyExact(entries.size(), width)];
        for (int i = 0; i < entries.size(); i++) {
            System.arraycopy(unit(embeddingOf(entries.get(i)), width), 0, vectors, i * width, width);
        }
        return new Gallery(entries.stream().map(Processed::name).toList(), vectors);
    }

    private static float[] embeddingOf(Processed<float[]> entry) {
        float[] embedding = entry.value();
        if (embedding == null) {
            throw new LearnException(entry.damage() + "; repair it, or leave it out of the gallery");
        }
        return embedding;
    }

    /** A vector of zeros has no direction, and stays as it is. */
    private static float[] unit(float[] embedding, int width) {
        double squares = 0;
        for (float value : embedding) {
            squares += (double) value * value;
        }
        if (embedding.length != width || !Double.isFinite(squares)) {
            throw new LearnException("an embedding has " + embedding.length + " numbers with the norm "
                    + Math.sqrt(squares) + "; give " + width + " finite numbers, from the model that made the gallery");
        }
        double norm = squares == 0 ? 1 : Math.sqrt(squares);
        float[] unit = new float[width];
        for (int at = 0; at < width; at++) {
            unit[at] = (float) (embedding[at] / norm);
        }
        return unit;
    }

    /** Returns the number of entries. */
    public int size() {
        return names.size();
    }

    /**
     * Returns the most similar entries in descending order, each with its cosine similarity from -1 to 1. Some entry is always
     * the nearest, so compare the similarity with a threshold to reject what the gallery does not contain.
     *
     * @param count the maximum number of entries
     */
    public List<Label> nearest(float[] embedding, int count) {
        Require.atLeast("the number of matches", count, 1);
        int width = vectors.length / size();
        float[] query = unit(embedding, width);
        double[] similarities = new double[size()];
        for (int entry = 0; entry < similarities.length; entry++) {
            double sum = 0;
            for (int at = 0; at < width; at++) {
                sum += query[at] * vectors[entry * width + at];
            }
            similarities[entry] = Math.clamp(sum, -1, 1);
        }
        return LabelDecoder.best(similarities, count).stream()
                .map(entry -> new Label(names.get(entry), similarities[entry]))
                .toList();
    }
}
