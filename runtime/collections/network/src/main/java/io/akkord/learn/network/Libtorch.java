package io.akkord.learn.network;

import io.akkord.learn.data.LearnException;
import io.akkord.storage.internal.natives.NativeArtifact;
import org.bytedeco.openblas.global.openblas;
import org.bytedeco.pytorch.global.torch;
import org.jspecify.annotations.Nullable;

/** Loads libtorch for one thread a task: slots share the processors, and sums of several threads have no fixed order. */
final class Libtorch {
    private static @Nullable Boolean hasGpu;

    private Libtorch() {}

    /** Makes this thread ready to compute, and tells whether that is to be on the GPU. */
    static boolean enter(Device device) {
        boolean isThere = load();
        // OpenMP keeps the number for each thread.
        torch.init_num_threads();
        if (device == Device.GPU && !isThere) {
            throw new LearnException("the network is to be trained on a GPU, but libtorch finds none here;"
                    + " build with the profile gpu and install CUDA, or give Device.ANY");
        }
        return isThere && device != Device.CPU;
    }

    private static synchronized boolean load() {
        if (hasGpu == null) {
            try {
                openblas.blas_set_num_threads(1);
                torch.set_num_threads(1);
                torch.globalContext().setDeterministicCuDNN(true);
                hasGpu = torch.cuda_is_available();
            } catch (LinkageError missing) {
                throw new LearnException(NativeArtifact.LIBTORCH.explain(missing), missing);
            }
        }
        return hasGpu;
    }
}
