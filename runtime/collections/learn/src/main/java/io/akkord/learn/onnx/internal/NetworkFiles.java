package io.akkord.learn.onnx.internal;

import io.akkord.api.internal.Redaction;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.Digests;
import io.akkord.learn.onnx.internal.format.OnnxCheck;
import io.akkord.learn.onnx.internal.format.OnnxFile;

/** Opens the networks that graphs refer to by the hash of their file. */
public final class NetworkFiles {

    private NetworkFiles() {}

    /**
     * Reads the file only if the worker has not loaded it.
     *
     * @param url is empty if the bytes are given
     * @param layer is empty for the whole network
     */
    public static OnnxSession open(String url, byte[] bytes, String digest, String layer) {
        try {
            OnnxJar.require();
            return new OnnxSession(layer.isEmpty() ? digest : digest + " " + layer, () -> {
                byte[] file = url.isEmpty() ? bytes : LayerSource.read(url);
                if (!Digests.of(file).equals(digest)) {
                    throw new LearnException("the network " + Redaction.address(url)
                            + " has changed since the program loaded it; restore the file, or load it again");
                }
                OnnxCheck.requireSelfContained(file);
                return new OnnxFile(layer.isEmpty() ? file : LayerSource.cut(file, layer));
            });
        } catch (LearnException e) {
            throw new LearnException(String.valueOf(e.getMessage()), new NetworkUnavailable(e));
        }
    }
}
