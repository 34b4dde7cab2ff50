package io.akkord.learn.onnx.internal;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OnnxValue;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.TensorInfo;
import ai.onnxruntime.TensorInfo.OnnxTensorType;
import ai.onnxruntime.ValueInfo;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Tensor;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Converts between Akkord's tensors and those of ONNX Runtime. */
final class OrtTensors {

    private OrtTensors() {}

    /** Returns the type in which a tensor is exchanged. Java has no wider unsigned types, so these become 64-bit integers. */
    static Optional<Tensor.Type> typeOf(ValueInfo info) {
        if (!(info instanceof TensorInfo tensor) || tensor.type == OnnxJavaType.UNKNOWN) {
            return Optional.empty();
        }
        return Optional.of(isWideUnsigned(tensor) ? Tensor.Type.INT64 : Tensor.Type.valueOf(tensor.type.name()));
    }

    private static boolean isWideUnsigned(TensorInfo tensor) {
        return tensor.onnxType == OnnxTensorType.ONNX_TENSOR_ELEMENT_DATA_TYPE_UINT16
                || tensor.onnxType == OnnxTensorType.ONNX_TENSOR_ELEMENT_DATA_TYPE_UINT32
                || tensor.onnxType == OnnxTensorType.ONNX_TENSOR_ELEMENT_DATA_TYPE_UINT64;
    }

    static Tensor.Spec spec(NodeInfo node) {
        Tensor.Type type = typeOf(node.getInfo()).orElseThrow(() -> unsupported(node.getName(), node.getInfo()));
        return new Tensor.Spec(node.getName(), type, shapeOf((TensorInfo) node.getInfo()));
    }

    private static LearnException unsupported(String name, ValueInfo info) {
        return new LearnException("\"" + name + "\" of the ONNX model is " + info
                + "; export the model with tensors of numbers or strings, or choose another output");
    }

    private static List<Integer> shapeOf(TensorInfo tensor) {
        return LongStream.of(tensor.getShape()).mapToObj(Math::toIntExact).toList();
    }

    /** @param memory a direct buffer of the tensor's size, which must not change until the result is closed */
    static OnnxTensor of(Tensor tensor, ByteBuffer memory) throws OrtException {
        long[] shape = tensor.shape().stream().mapToLong(length -> length).toArray();
        if (tensor.type() == Tensor.Type.STRING) {
            return OnnxTensor.createTensor(
                    OnnxRuntime.environment(), tensor.strings().toArray(String[]::new), shape);
        }
        memory.order(ByteOrder.nativeOrder()).put(tensor.bytes()).flip();
        return OnnxTensor.createTensor(
                OnnxRuntime.environment(),
                memory,
                shape,
                OnnxJavaType.valueOf(tensor.type().name()));
    }

    static Tensor read(String name, OnnxValue value) throws OrtException {
        Tensor.Type type = typeOf(value.getInfo()).orElseThrow(() -> unsupported(name, value.getInfo()));
        OnnxTensor tensor = (OnnxTensor) value;
        TensorInfo info = tensor.getInfo();
        if (info.getNumElements() == 0) {
            return new Tensor(type, shapeOf(info), new byte[0], List.of());
        }
        if (type == Tensor.Type.STRING) {
            return new Tensor(
                    type,
                    shapeOf(info),
                    new byte[0],
                    elements(tensor.getValue()).toList());
        }
        ByteBuffer copy = tensor.getByteBuffer();
        byte[] bytes = new byte[copy.remaining()];
        copy.get(bytes);
        return new Tensor(
                type, shapeOf(info), isWideUnsigned(info) ? widened(name, bytes, info.type.size) : bytes, List.of());
    }

    private static byte[] widened(String name, byte[] bytes, int size) {
        byte[] wide = new byte[Math.multiplyExact(bytes.length / size, Long.BYTES)];
        for (int at = 0; at < bytes.length / size; at++) {
            System.arraycopy(bytes, at * size, wide, at * Long.BYTES, size);
            if (wide[(at + 1) * Long.BYTES - 1] < 0) {
                throw new LearnException("\"" + name
                        + "\" of the ONNX model has an integer of more than 63 bits; choose another output");
            }
        }
        return wide;
    }

    /** Returns the elements of nested arrays as text. */
    static Stream<String> elements(Object value) {
        return value.getClass().isArray()
                ? IntStream.range(0, Array.getLength(value)).boxed().flatMap(i -> elements(Array.get(value, i)))
                : Stream.of(value.toString());
    }
}
