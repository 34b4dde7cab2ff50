package io.akkord.learn.onnx.internal;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OnnxValue;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.TensorInfo;
import com.sun.jna.Platform;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.onnx.format.OnnxEdits;
import io.akkord.learn.onnx.format.OnnxFile;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.DoubleStream;

/** A file that is loaded into ONNX Runtime. */
final class OnnxSession implements AutoCloseable {
    private static final int LONGEST_MESSAGE = 600;

    interface ResultReader<T> {
        T read(OrtSession.Result result) throws OrtException;
    }

    private final OrtSession session;

    OnnxSession(OnnxFile file) {
        try {
            session = OnnxRuntime.open(OnnxEdits.runnable(file, Platform.isLinux() ? "C.UTF-8" : "en_US.UTF-8"));
        } catch (OrtException refused) {
            throw failure("ONNX Runtime rejected the model", refused);
        }
    }

    ModelInputs inputs(Optional<ImagePreprocessing> images) {
        try {
            return ModelInputs.of(session.getInputInfo().values(), images);
        } catch (OrtException failed) {
            throw failure("the inputs of the ONNX model cannot be read", failed);
        }
    }

    /** Returns the outputs that are tensors, in their order. */
    Map<String, TensorInfo> outputs() {
        try {
            Map<String, TensorInfo> tensors = new LinkedHashMap<>();
            for (NodeInfo output : session.getOutputInfo().values()) {
                if (output.getInfo() instanceof TensorInfo tensor) {
                    tensors.put(output.getName(), tensor);
                }
            }
            return tensors;
        } catch (OrtException failed) {
            throw failure("the outputs of the ONNX model cannot be read", failed);
        }
    }

    /** Runs the model on dense rows. The layout names their features in errors. */
    <T> T run(ModelInputs inputs, Rows rows, Layout layout, ResultReader<T> reader) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the prediction was interrupted");
        }
        Rows given = inputs.preprocessed(rows);
        Map<String, OnnxTensor> tensors = new HashMap<>();
        try {
            for (ModelInput input : inputs.all()) {
                tensors.put(input.name(), input.tensor(given, layout));
            }
            try (OrtSession.Result result = session.run(tensors)) {
                return reader.read(result);
            }
        } catch (OrtException failed) {
            throw failure(
                    String.valueOf(failed.getMessage()).contains("Unknown Category")
                            ? "a row has a category that the ONNX model does not know; leave the row out, or export an encoder with handle_unknown=\"ignore\""
                            : "the ONNX model fails",
                    failed);
        } finally {
            tensors.values().forEach(OnnxTensor::close);
        }
    }

    static boolean isFloating(OnnxJavaType type) {
        return type == OnnxJavaType.FLOAT || type == OnnxJavaType.DOUBLE;
    }

    /** Reads an output of floats or doubles, which must be finite. */
    static double[] numbers(OnnxValue output) {
        if (!(output instanceof OnnxTensor tensor) || !isFloating(tensor.getInfo().type)) {
            throw new LearnException("the ONNX model gives " + output.getInfo() + "; choose a layer that gives floats");
        }
        double[] numbers = new double[Math.toIntExact(tensor.getInfo().getNumElements())];
        if (tensor.getInfo().type == OnnxJavaType.DOUBLE) {
            tensor.getDoubleBuffer().get(numbers);
        } else {
            FloatBuffer floats = tensor.getFloatBuffer();
            Arrays.setAll(numbers, floats::get);
        }
        if (!DoubleStream.of(numbers).allMatch(Double::isFinite)) {
            throw new LearnException(
                    "the ONNX model gives a number that is not finite; give features of the size that it was fitted to");
        }
        return numbers;
    }

    private static LearnException failure(String what, OrtException cause) {
        String message = String.valueOf(cause.getMessage());
        return new LearnException(
                what + ": " + message.substring(0, Math.min(message.length(), LONGEST_MESSAGE)), cause);
    }

    @Override
    public void close() {
        try {
            session.close();
        } catch (OrtException failed) {
            throw failure("ONNX Runtime cannot close the model", failed);
        }
    }
}
