package io.akkord.learn.vision;

import io.akkord.api.Operation1;
import io.akkord.image.raster.Mask;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.table.internal.value.ClassToken;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Turns the outputs of a network for one image into a result. The factories cover labels, masks, embeddings and your own
 * functions, and {@link BoxDecoder} covers detectors. A decoder refuses outputs that do not have the form it expects.
 *
 * @param <T> the type of the result
 */
public sealed interface Decoder<T>
        permits BoxDecoder, LabelDecoder, MaskDecoder, EmbeddingDecoder, TensorDecoder, FunctionDecoder {

    /** Returns the result for one image. */
    T decode(NetworkOutput output) throws Exception;

    /** Returns the name and the SQL type of the column that holds the results in a table. */
    Column column();

    /**
     * Returns a decoder for the most probable classes of a classifier, in descending order. It applies a softmax if the
     * network ends in logits. Its column is {@code labels}.
     *
     * @param count the number of classes per image
     */
    static Decoder<List<Label>> labels(int count) {
        return new LabelDecoder(count);
    }

    /**
     * Returns a decoder for a segmentation network, whose output has one score per class and pixel, one class index per
     * pixel, or the probability that each pixel is in the foreground. Scores are interpolated bilinearly to the size of the
     * original image. Its column is {@code mask}.
     */
    static Decoder<Mask> mask() {
        return new MaskDecoder(Optional.empty());
    }

    /**
     * Returns a decoder for a network with one value per pixel, whose foreground consists of the values above a threshold.
     *
     * @param threshold in the units of the output, such as 0 for logits
     */
    static Decoder<Mask> mask(double threshold) {
        return new MaskDecoder(Optional.of(threshold));
    }

    /**
     * Returns a decoder that flattens the only output of a network into a vector. Its column is {@code embedding}.
     *
     * @see OnnxNetwork#withOutput
     * @see Gallery
     */
    static Decoder<float[]> embedding() {
        return new EmbeddingDecoder();
    }

    /** Returns a decoder that passes on all outputs by name. Its column is {@code outputs}. */
    static Decoder<Map<String, Tensor>> tensors() {
        return new TensorDecoder();
    }

    /**
     * Returns a decoder that calls your function. Its column is {@code prediction}.
     *
     * @param type the class of the result; for a table, use a record, an array or a plain value
     * @param function is sent to the workers like any operation, and must not return null
     */
    static <T> Decoder<T> of(Class<T> type, Operation1<NetworkOutput, T> function) {
        return new FunctionDecoder<>(ClassToken.of(type), new UserFunction<>(function));
    }
}
