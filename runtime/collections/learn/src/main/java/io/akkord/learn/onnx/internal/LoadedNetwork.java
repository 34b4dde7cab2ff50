package io.akkord.learn.onnx.internal;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OnnxValue;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.TensorInfo;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.onnx.internal.format.OnnxEdits;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A file in ONNX Runtime, with what is known of it. It does not keep the file's bytes. This class is thread-safe. */
public final class LoadedNetwork implements LoadedNetworks.Resource {
    private static final int LONGEST_MESSAGE = 600;
    private static final int ALIGNMENT = 64;

    interface ResultReader<T> {
        T read(OrtSession.Result result) throws OrtException;
    }

    private final OrtSession session;
    private final Map<String, NodeInfo> inputs;
    private final Map<String, NodeInfo> outputs;
    private final Set<String> logits;
    private final DeclaredPixels pixels;

    /** Direct buffers are freed only by the garbage collector, so they are used again. */
    private final Queue<ByteBuffer> buffers = new ConcurrentLinkedQueue<>();

    LoadedNetwork(OnnxFile file) {
        logits = file.outputs().stream()
                .filter(name -> ScoreOutput.isRaw(file, name))
                .collect(Collectors.toSet());
        pixels = DeclaredPixels.of(file);
        try {
            session = OnnxRuntime.open(OnnxEdits.runnable(file, OperatingSystem.IS_LINUX ? "C.UTF-8" : "en_US.UTF-8"));
        } catch (OrtException refused) {
            throw failure("ONNX Runtime rejected the model", refused);
        }
        try {
            inputs = session.getInputInfo();
            outputs = session.getOutputInfo();
        } catch (OrtException failed) {
            close();
            throw failure("the inputs and outputs of the ONNX model cannot be read", failed);
        }
    }

    Collection<NodeInfo> inputNodes() {
        return inputs.values();
    }

    Collection<NodeInfo> outputNodes() {
        return outputs.values();
    }

    public List<Tensor.Spec> inputs() {
        return inputNodes().stream().map(OrtTensors::spec).toList();
    }

    public List<Tensor.Spec> outputs() {
        return outputNodes().stream().map(OrtTensors::spec).toList();
    }

    /** Returns the outputs of which the graph shows that they have not been through a softmax. */
    public Set<String> logits() {
        return logits;
    }

    public DeclaredPixels pixels() {
        return pixels;
    }

    /**
     * Returns whether the first axis of each output is declared to be that of the only input. It may otherwise count
     * something else, such as the objects that were found.
     */
    public boolean keepsFirstAxis() {
        Set<String> names = Stream.concat(inputNodes().stream(), outputNodes().stream())
                .map(node -> node.getInfo() instanceof TensorInfo tensor && tensor.getDimensionNames().length > 0
                        ? Objects.requireNonNullElse(tensor.getDimensionNames()[0], "")
                        : "")
                .collect(Collectors.toSet());
        return inputs.size() == 1 && names.size() == 1 && !names.contains("");
    }

    /** Converts the tensors to the types of the inputs, and returns all outputs in the order of the file. */
    public Map<String, Tensor> run(Map<String, Tensor> given) {
        return run(given, result -> {
            Map<String, Tensor> all = new LinkedHashMap<>();
            for (Map.Entry<String, OnnxValue> output : result) {
                all.put(output.getKey(), OrtTensors.read(output.getKey(), output.getValue()));
            }
            return all;
        });
    }

    <T> T run(Map<String, Tensor> given, ResultReader<T> reader) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the prediction was interrupted");
        }
        Map<String, Tensor> fitting = fitted(given);
        ByteBuffer memory =
                memory(fitting.values().stream().mapToLong(LoadedNetwork::room).sum());
        Map<String, OnnxTensor> tensors = new HashMap<>();
        try {
            int offset = 0;
            for (Map.Entry<String, Tensor> input : fitting.entrySet()) {
                Tensor tensor = input.getValue();
                tensors.put(input.getKey(), OrtTensors.of(tensor, memory.slice(offset, tensor.bytes().length)));
                offset += (int) room(tensor);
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
            buffers.add(memory);
        }
    }

    private Map<String, Tensor> fitted(Map<String, Tensor> given) {
        if (!given.keySet().equals(inputs.keySet())) {
            throw new LearnException("the network takes the inputs " + inputs() + ", but is given "
                    + new TreeSet<>(given.keySet()) + "; give one tensor for each input");
        }
        Map<String, Tensor> fitting = new LinkedHashMap<>();
        for (Tensor.Spec input : inputs()) {
            Tensor tensor = Objects.requireNonNull(given.get(input.name()));
            // A file that declares no shape looks like one that takes a scalar, so ONNX Runtime checks those.
            if (!input.shape().isEmpty() && !fits(tensor.shape(), input.shape())) {
                throw new LearnException("the input " + input + " is given a tensor of the shape " + tensor.shape()
                        + "; give it the declared shape, in which -1 stands for any length");
            }
            fitting.put(input.name(), tensor.as(input.type()));
        }
        return fitting;
    }

    private static boolean fits(List<Integer> shape, List<Integer> declared) {
        return shape.size() == declared.size()
                && IntStream.range(0, shape.size())
                        .allMatch(axis ->
                                declared.get(axis) < 0 || declared.get(axis).equals(shape.get(axis)));
    }

    private static long room(Tensor tensor) {
        return (tensor.bytes().length / ALIGNMENT + 1L) * ALIGNMENT;
    }

    private ByteBuffer memory(long bytes) {
        ByteBuffer free = buffers.poll();
        return free != null && free.capacity() >= bytes ? free : ByteBuffer.allocateDirect(Math.toIntExact(bytes));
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
