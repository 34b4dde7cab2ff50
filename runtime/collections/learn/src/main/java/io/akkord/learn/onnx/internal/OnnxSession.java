package io.akkord.learn.onnx.internal;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OnnxValue;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.TensorInfo;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.internal.fitting.Digests;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;

/** One use of a network that the worker has loaded. Closing it leaves the network loaded for the next use. */
public final class OnnxSession implements AutoCloseable {
    private static final int IDLE_SECONDS = 30;

    /** The keys are compared by identity, so a file that is used again is not hashed again. */
    @SuppressWarnings("UndefinedEquals")
    private static final Map<byte[], String> DIGESTS = Collections.synchronizedMap(new WeakHashMap<>());

    private record Shared(LoadedNetworks<LoadedNetwork> networks) implements AutoCloseable {
        Shared() {
            this(new LoadedNetworks<>(Delays.executor(IDLE_SECONDS, TimeUnit.SECONDS, Runnable::run)));
        }

        @Override
        public void close() {
            networks.close();
        }
    }

    private final LoadedNetworks<LoadedNetwork> networks;
    private final LoadedNetworks.Entry<LoadedNetwork> entry;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    OnnxSession(OnnxFile file) {
        this(digestOf(file.bytes()), () -> file);
    }

    OnnxSession(byte[] file) {
        this(digestOf(file), () -> new OnnxFile(file));
    }

    /** @param key identifies the contents of the file, which is read only if it is not loaded */
    public OnnxSession(String key, Supplier<OnnxFile> file) {
        networks = WorkerEnvironment.current().shared(Shared.class, Shared::new).networks();
        entry = networks.acquire(key, () -> new LoadedNetwork(file.get()));
    }

    private static String digestOf(byte[] file) {
        String known = DIGESTS.get(file);
        if (known == null) {
            known = Digests.of(file);
            DIGESTS.put(file, known);
        }
        return known;
    }

    public LoadedNetwork network() {
        return entry.network();
    }

    ModelInputs inputs(Optional<ImagePreprocessing> images) {
        return ModelInputs.of(network().inputNodes(), images);
    }

    /** Returns the outputs that are tensors, in their order. */
    Map<String, TensorInfo> outputs() {
        Map<String, TensorInfo> tensors = new LinkedHashMap<>();
        for (NodeInfo output : network().outputNodes()) {
            if (output.getInfo() instanceof TensorInfo tensor) {
                tensors.put(output.getName(), tensor);
            }
        }
        return tensors;
    }

    /** Runs the model on dense rows, of which the last is repeated to fill a fixed batch. The layout names their features in errors. */
    <T> T run(ModelInputs inputs, Rows rows, Layout layout, LoadedNetwork.ResultReader<T> reader) {
        Rows given = inputs.preprocessed(rows);
        Map<String, Tensor> tensors = new HashMap<>();
        for (ModelInput input : inputs.all()) {
            tensors.put(input.name(), input.tensor(given, inputs.batchFor(rows.count()), layout));
        }
        return network().run(tensors, reader);
    }

    static boolean isFloating(TensorInfo tensor) {
        return OrtTensors.typeOf(tensor).filter(Tensor.Type::isFloating).isPresent();
    }

    /** Reads an output of floating-point numbers, which must be finite. */
    static double[] numbers(OnnxValue output) throws OrtException {
        if (!(output instanceof OnnxTensor tensor) || !isFloating(tensor.getInfo())) {
            throw new LearnException("the ONNX model gives " + output.getInfo() + "; choose a layer that gives floats");
        }
        double[] numbers = OrtTensors.read("the output", tensor).doubles();
        if (!DoubleStream.of(numbers).allMatch(Double::isFinite)) {
            throw new LearnException(
                    "the ONNX model gives a number that is not finite; give features of the size that it was fitted to");
        }
        return numbers;
    }

    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            networks.release(entry);
        }
    }
}
