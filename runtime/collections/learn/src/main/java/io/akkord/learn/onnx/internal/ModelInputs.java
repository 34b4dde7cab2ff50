package io.akkord.learn.onnx.internal;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.TensorInfo;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * How the features of a row are divided among the inputs of a file.
 *
 * @param takesOneRow whether the file was exported for one row at a time
 */
record ModelInputs(List<ModelInput> all, boolean takesOneRow, Optional<ImageInput> image) {

    static ModelInputs of(Collection<NodeInfo> declared, Optional<ImagePreprocessing> images) {
        if (declared.isEmpty() || (images.isPresent() && declared.size() > 1)) {
            throw new LearnException("the ONNX model has the inputs "
                    + declared.stream().map(NodeInfo::getName).toList() + "; give one with a single input");
        }
        List<ModelInput> all = new ArrayList<>();
        Optional<ImageInput> image = Optional.empty();
        boolean takesOneRow = false;
        for (NodeInfo node : declared) {
            if (!(node.getInfo() instanceof TensorInfo tensor)
                    || !ModelInput.TYPES.contains(tensor.type)
                    || tensor.getShape().length == 0
                    || tensor.getShape()[0] > 1) {
                throw unsupported(node);
            }
            List<Integer> axes = LongStream.of(tensor.getShape())
                    .skip(1)
                    .mapToObj(Math::toIntExact)
                    .toList();
            image = images.map(wanted -> ImageInput.of(axes, wanted));
            List<Integer> shape = image.map(ImageInput::shape).orElseGet(() -> ImageInput.withUsualSides(axes));
            if (shape.stream().anyMatch(length -> length < 1)) {
                throw unsupported(node);
            }
            boolean isText = tensor.type == OnnxJavaType.STRING;
            int first = all.stream()
                    .filter(each -> each.isText() == isText)
                    .mapToInt(ModelInput::width)
                    .sum();
            all.add(new ModelInput(node.getName(), tensor.type, shape, first));
            takesOneRow |= tensor.getShape()[0] == 1;
        }
        return new ModelInputs(List.copyOf(all), takesOneRow, image);
    }

    private static LearnException unsupported(NodeInfo node) {
        return new LearnException("the input \"" + node.getName() + "\" of the ONNX model is " + node.getInfo()
                + "; export it for floats, doubles, integers of 32 or 64 bits, booleans or strings,"
                + " with a first axis of rows that is dynamic or 1, and fixed other axes");
    }

    /** The numbers of a single input go by position. Otherwise features are named after their inputs. */
    Layout layout() {
        if (image.isPresent()) {
            return image.get().pixels().layout();
        }
        ModelInput first = all.get(0);
        return all.size() == 1 && !first.isText() && !first.shape().isEmpty()
                ? new Layout(first.shape(), List.of(), List.of())
                : Layout.of(features(false), features(true));
    }

    private List<String> features(boolean texts) {
        return all.stream()
                .filter(each -> each.isText() == texts)
                .flatMap(ModelInput::features)
                .toList();
    }

    /** Refuses a layout that differs from that of the file in more than its names. */
    void requireFit(Layout given) {
        Layout own = layout();
        new Layout(own.shape(), List.of(), own.texts().size() == given.texts().size() ? given.texts() : own.texts())
                .requireSameAs(given);
    }

    Rows preprocessed(Rows rows) {
        return image.map(input -> input.normalised(rows)).orElse(rows);
    }
}
