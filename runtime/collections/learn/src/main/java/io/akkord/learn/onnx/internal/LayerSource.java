package io.akkord.learn.onnx.internal;

import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.onnx.internal.format.OnnxCheck;
import io.akkord.learn.onnx.internal.format.OnnxEdits;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * Names a layer of a network in a file, so that graphs need not hold its weights.
 *
 * @param digest of the network up to that layer
 */
public record LayerSource(String url, String digest, String layer) {
    private static final int CANDIDATES = 12;
    private static final long MOST_BYTES = 1 << 30;

    /** Reads a network, and cuts it off after a layer. */
    public static byte[] cut(String url, String layer) {
        return cut(read(url), layer);
    }

    /** Cuts a network off after the node that has this name or gives the tensor of this name. */
    public static byte[] cut(byte[] bytes, String layer) {
        OnnxCheck.requireSelfContained(bytes);
        OnnxFile file = new OnnxFile(bytes);
        String tensor = file.producerOf(layer).isPresent()
                ? layer
                : file.nodes().stream()
                        .filter(node -> !layer.isEmpty() && node.name().equals(layer))
                        .flatMap(node -> node.outputs().stream())
                        .findFirst()
                        .orElseThrow(() -> unknown(file, layer));
        return OnnxEdits.upTo(file, tensor);
    }

    /** Reads the layer again, and refuses it if it has changed. */
    public LayerFeatures features(ImagePreprocessing images) {
        LayerFeatures features = LayerFeatures.of(cut(url, layer), images);
        if (!features.digest().equals(digest)) {
            throw new LearnException(url
                    + " has changed since the embedding was made of it; restore the file, or make the embedding again");
        }
        return features;
    }

    public static byte[] read(String url) {
        try {
            Storage storage = Storage.guarded();
            StoredFile file = storage.find(url)
                    .orElseThrow(() -> new LearnException("there is no file " + url
                            + "; give an .onnx file that this program and the workers can read"));
            Require.within("the size of " + url + " in bytes", file.size(), 1, MOST_BYTES);
            return storage.read(file, 0, (int) file.size());
        } catch (IOException e) {
            throw new LearnException("cannot read the network: " + e.getMessage(), e);
        }
    }

    private static LearnException unknown(OnnxFile file, String layer) {
        List<String> all = file.nodes().stream()
                .filter(node -> !node.operator().equals("Constant"))
                .flatMap(node -> node.outputs().stream().map(output -> "\"" + output + "\" (" + node.operator() + ")"))
                .toList();
        List<String> similar = all.stream()
                .filter(each -> each.toLowerCase(Locale.ROOT).contains(layer.toLowerCase(Locale.ROOT)))
                .toList();
        List<String> shown = similar.isEmpty() ? all : similar;
        return new LearnException("the network has no layer \"" + layer + "\"; give one of its " + all.size()
                + " layers, such as "
                + String.join(", ", shown.subList(Math.max(0, shown.size() - CANDIDATES), shown.size())));
    }
}
