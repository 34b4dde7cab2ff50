package io.akkord.learn.onnx;

import io.akkord.api.Operation1;
import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.Redaction;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.internal.fitting.Digests;
import io.akkord.learn.onnx.internal.LayerSource;
import io.akkord.learn.onnx.internal.NetworkFiles;
import io.akkord.learn.onnx.internal.OnnxJar;
import io.akkord.learn.onnx.internal.OnnxSession;
import io.akkord.learn.onnx.internal.format.OnnxCheck;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import io.akkord.storage.Storage;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Runs any ONNX file as a function from named tensors to named tensors. A network is a value that you can use in your own
 * threads, and capture in the functions of bags, tables and streams. Instances are immutable and thread-safe.
 *
 * <p>Each worker loads a network when it is first used, shares it among its threads, and closes it within a minute of its
 * last use. A call runs in the calling thread alone.
 *
 * <pre>{@code
 * OnnxNetwork network = OnnxNetwork.load("version-RFB-320.onnx");
 * float[] pixels = new float[3 * 240 * 320];
 * Map<String, Tensor> outputs = network.apply(Map.of("input", Tensor.of(pixels, 1, 3, 240, 320)));
 * float[] scores = outputs.get("scores").floats();
 * }</pre>
 *
 * @param url the absolute path or URL from which workers read the file, or the empty string
 * @param bytes the contents of the file if there is no URL, and otherwise nothing
 * @param digest the hexadecimal SHA-256 hash of the file
 * @param layer the layer that is the only output, or the empty string for the outputs of the file
 * @param constants the inputs that have a fixed value
 */
public record OnnxNetwork(String url, byte[] bytes, String digest, String layer, Map<String, Tensor> constants)
        implements Operation1<Map<String, Tensor>, Map<String, Tensor>> {

    /** Creates a network without reading it. Applications call {@link #load} or {@link #of} instead. */
    public OnnxNetwork {
        constants = Collections.unmodifiableMap(new TreeMap<>(constants));
    }

    /**
     * Reads and checks a file. The network refers to the file, so graphs stay small, and workers must be able to read it. A
     * worker refuses the file if it has changed.
     *
     * @param url the path or URL of a self-contained ONNX file
     * @throws LearnException if the file is missing or damaged
     */
    public static OnnxNetwork load(String url) {
        String place = Storage.absolute(url);
        return Recorded.value(
                "the network in " + Redaction.address(place), () -> checked(place, LayerSource.read(place)));
    }

    /**
     * Checks the contents of a file. The network contains them, so they are stored with each graph that uses it, and workers
     * need no access to a file. The array is shared rather than copied, so do not modify it.
     *
     * @throws LearnException if the file is damaged
     */
    public static OnnxNetwork of(byte[] file) {
        return checked("", file);
    }

    private static OnnxNetwork checked(String url, byte[] file) {
        OnnxCheck.requireSelfContained(file);
        OnnxJar.require();
        String digest = Digests.of(file);
        new OnnxSession(digest, () -> new OnnxFile(file)).close();
        return new OnnxNetwork(url, url.isEmpty() ? file : new byte[0], digest, "", Map.of());
    }

    /** Returns the inputs that a call must be given, in the order of the file. */
    public List<Tensor.Spec> inputs() {
        try (OnnxSession session = open()) {
            return session.network().inputs().stream()
                    .filter(input -> !constants.containsKey(input.name()))
                    .toList();
        }
    }

    /** Returns the outputs in the order of the file. */
    public List<Tensor.Spec> outputs() {
        try (OnnxSession session = open()) {
            return session.network().outputs();
        }
    }

    /**
     * Returns a network that has only one output, and computes nothing else. The output can be an inner layer, such as the
     * last pooling layer of a classifier, whose values serve as an embedding.
     *
     * @param name the name of an output, a node or a tensor; the error for an unknown name lists candidates
     */
    public OnnxNetwork withOutput(String name) {
        OnnxNetwork cut = new OnnxNetwork(url, bytes, digest, name, constants);
        Recorded.value("the layer " + name + " of the network " + digest, () -> {
            cut.open().close();
            return name;
        });
        return cut;
    }

    /** Returns a network in which one input has a fixed value, such as a threshold or the size of the image. */
    public OnnxNetwork withInput(String name, Tensor value) {
        Map<String, Tensor> all = new TreeMap<>(constants);
        all.put(name, value);
        return new OnnxNetwork(url, bytes, digest, layer, all);
    }

    /**
     * Runs the network. Each tensor is {@linkplain Tensor#as converted} to the type of its input, so you can pass floats to
     * a network of 16-bit floats.
     *
     * @return all outputs by name, in the order of the file
     * @throws LearnException if an input is missing or has the wrong shape, or if the file cannot be loaded
     */
    @Override
    public Map<String, Tensor> apply(Map<String, Tensor> inputs) {
        Map<String, Tensor> all = new HashMap<>(constants);
        all.putAll(inputs);
        try (OnnxSession session = open()) {
            return session.network().run(all);
        }
    }

    private OnnxSession open() {
        return NetworkFiles.open(url, bytes, digest, layer);
    }

    /** Returns whether another network has the same file contents, layer and constants, wherever its file is. */
    @Override
    public boolean equals(Object other) {
        return other instanceof OnnxNetwork that
                && digest.equals(that.digest)
                && layer.equals(that.layer)
                && constants.equals(that.constants);
    }

    @Override
    public int hashCode() {
        return Objects.hash(digest, layer);
    }

    @Override
    public String toString() {
        return "OnnxNetwork[" + (url.isEmpty() ? bytes.length + " bytes" : Redaction.address(url)) + "]";
    }
}
