package io.akkord.array.internal.dense;

import io.akkord.storage.internal.natives.NativeArtifact;

/** Chooses between native and Java linear algebra by trying to load the native library once. */
final class DenseBackend {

    static final Dense BEST = choose();

    private DenseBackend() {}

    private static Dense choose() {
        if (!Boolean.parseBoolean(System.getProperty("akkord.array.native", "true"))) {
            return new JavaDense();
        }
        try {
            return new NativeDense();
        } catch (LinkageError | RuntimeException e) {
            System.getLogger(DenseBackend.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "Linear algebra runs in Java, which is many times slower. {0}",
                            NativeArtifact.OPENBLAS.explain(e));
            return new JavaDense();
        }
    }
}
