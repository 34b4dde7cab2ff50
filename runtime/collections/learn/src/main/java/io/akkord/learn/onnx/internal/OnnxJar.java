package io.akkord.learn.onnx.internal;

import io.akkord.learn.data.LearnException;
import io.akkord.storage.internal.natives.NativeArtifact;

/** The other classes of this package cannot even be linked without ONNX Runtime's jar, so their callers ask here first. */
public final class OnnxJar {

    private OnnxJar() {}

    /** @throws LearnException with the dependency to add */
    public static void require() {
        try {
            Class.forName("ai.onnxruntime.OrtException");
        } catch (ClassNotFoundException missing) {
            throw new LearnException(NativeArtifact.ONNX_RUNTIME.explain(missing), missing);
        }
    }
}
