package io.akkord.learn.onnx.internal;

import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.internal.fitting.Digests;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Remembers what networks gave for the latest images, because learners read their rows again in each pass. It changes no result. */
final class EmbeddingCache implements AutoCloseable {
    private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 16;
    private static final long BYTES_OF_A_KEY = 256;

    private record Key(String network, ImagePreprocessing preprocessing, String image) {}

    private final Map<Key, double[]> results = new LinkedHashMap<>();
    private long bytes;

    /** The result is shared, and must not be changed. */
    double[] featuresOf(LayerFeatures layer, double[] image) {
        Key key = new Key(layer.digest(), layer.images(), Digests.of(image));
        return known(key).orElseGet(() -> {
            try (OnnxSession session = new OnnxSession(layer.network())) {
                return remember(key, LayerFeatures.compute(session, layer.images(), image));
            }
        });
    }

    private synchronized Optional<double[]> known(Key key) {
        return Optional.ofNullable(results.get(key));
    }

    private synchronized double[] remember(Key key, double[] features) {
        if (results.put(key, features) == null) {
            bytes += sizeOf(features);
        }
        while (bytes > MOST_BYTES) {
            bytes -= sizeOf(removeOldest(results));
        }
        return features;
    }

    private static long sizeOf(double[] features) {
        return BYTES_OF_A_KEY + (long) features.length * Double.BYTES;
    }

    private static <V> V removeOldest(Map<?, V> entries) {
        Iterator<V> values = entries.values().iterator();
        V oldest = values.next();
        values.remove();
        return oldest;
    }

    @Override
    public synchronized void close() {
        results.clear();
        bytes = 0;
    }
}
