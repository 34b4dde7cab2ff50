package io.akkord.learn.onnx.internal;

import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.fitting.Digests;
import io.akkord.learn.onnx.format.OnnxFile;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps a worker's latest networks loaded, and remembers what they gave for the latest images, because learners read their rows
 * again in each pass. It changes no result.
 */
final class EmbeddingCache implements AutoCloseable {
    private static final int MOST_NETWORKS = 2;
    private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 16;
    private static final long BYTES_OF_A_KEY = 256;

    private record Key(String network, ImagePreprocessing preprocessing, String image) {}

    /** A session that is closed when the cache has dropped it and no thread runs it. */
    private static final class Loaded {
        private final OnnxSession session;
        private final AtomicInteger users = new AtomicInteger(1);

        Loaded(byte[] network) {
            session = new OnnxSession(new OnnxFile(network));
        }

        void release() {
            if (users.decrementAndGet() == 0) {
                session.close();
            }
        }
    }

    private final Map<String, Loaded> networks = new LinkedHashMap<>();
    private final Map<Key, double[]> results = new LinkedHashMap<>();
    private long bytes;

    /** The result is shared, and must not be changed. */
    double[] featuresOf(LayerFeatures layer, double[] image) {
        Key key = new Key(layer.digest(), layer.images(), Digests.of(image));
        return known(key).orElseGet(() -> {
            Loaded loaded = acquire(layer);
            try {
                return remember(key, LayerFeatures.compute(loaded.session, layer.images(), image));
            } finally {
                loaded.release();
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

    private synchronized Loaded acquire(LayerFeatures layer) {
        Loaded loaded = networks.computeIfAbsent(layer.digest(), digest -> new Loaded(layer.network()));
        loaded.users.incrementAndGet();
        if (networks.size() > MOST_NETWORKS) {
            removeOldest(networks).release();
        }
        return loaded;
    }

    private static <V> V removeOldest(Map<?, V> entries) {
        Iterator<V> values = entries.values().iterator();
        V oldest = values.next();
        values.remove();
        return oldest;
    }

    @Override
    public synchronized void close() {
        networks.values().forEach(Loaded::release);
        networks.clear();
    }
}
