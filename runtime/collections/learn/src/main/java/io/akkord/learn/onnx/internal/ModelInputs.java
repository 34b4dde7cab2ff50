package io.akkord.learn.onnx.internal;

import ai.onnxruntime.NodeInfo;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Tensor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * How the features of a row are divided among the inputs of a file.
 *
 * @param fixedRows the number of rows for which the file was exported, or 0 if it takes any number
 */
record ModelInputs(List<ModelInput> all, int fixedRows, Optional<ImageInput> image) {

    static ModelInputs of(Collection<NodeInfo> declared, Optional<ImagePreprocessing> images) {
        if (declared.isEmpty() || (images.isPresent() && declared.size() > 1)) {
            throw new LearnException("the ONNX model has the inputs "
                    + declared.stream().map(NodeInfo::getName).toList() + "; give one with a single input");
        }
        List<ModelInput> all = new ArrayList<>();
        Optional<ImageInput> image = Optional.empty();
        int fixedRows = 0;
        for (NodeInfo node : declared) {
            Tensor.Type type = OrtTensors.typeOf(node.getInfo()).orElseThrow(() -> unsupported(node));
            List<Integer> declaredShape = OrtTensors.spec(node).shape();
            if (declaredShape.isEmpty() || (declaredShape.size() == 1 && declaredShape.getFirst() > 1)) {
                throw unsupported(node);
            }
            List<Integer> axes = declaredShape.subList(1, declaredShape.size());
            image = images.map(wanted -> ImageInput.of(axes, type, wanted));
            List<Integer> shape = image.map(ImageInput::shape).orElseGet(() -> ImageInput.withUsualSides(axes));
            if (shape.stream().anyMatch(length -> length < 1)) {
                throw unsupported(node);
            }
            boolean isText = type == Tensor.Type.STRING;
            int first = all.stream()
                    .filter(each -> each.isText() == isText)
                    .mapToInt(ModelInput::width)
                    .sum();
            all.add(new ModelInput(node.getName(), type, shape, first));
            fixedRows = Math.max(fixedRows, declaredShape.getFirst());
        }
        return new ModelInputs(List.copyOf(all), fixedRows, image);
    }

    private static LearnException unsupported(NodeInfo node) {
        return new LearnException("the input \"" + node.getName() + "\" of the ONNX model is " + node.getInfo()
                + "; export it with a first axis of rows and fixed other axes, or run it with OnnxNetwork");
    }

    /** Returns the length of the batch in which so many rows are passed. */
    int batchFor(int rows) {
        return Math.max(rows, fixedRows);
    }

    /** The numbers of a single input go by position. Otherwise features are named after their inputs. */
    Layout layout() {
        if (image.isPresent()) {
            return image.get().pixels().layout();
        }
        ModelInput first = all.getFirst();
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
