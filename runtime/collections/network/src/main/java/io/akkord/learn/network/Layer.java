package io.akkord.learn.network;

import io.akkord.learn.internal.fitting.Require;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Describes one hidden layer of a {@link Network}. Image layers use the shape channels, height, width.
 *
 * <pre>{@code
 * Network network = Network.of(Layer.convolution(16, 3), Layer.relu(), Layer.maxPooling(2), Layer.flatten());
 * }</pre>
 */
public sealed interface Layer {

    /** Returns a fully connected layer with a bias. The input must be one-dimensional. */
    static Layer dense(int units) {
        return new Dense(units);
    }

    /** Returns a convolution with square filters of an odd size, padded to preserve the image's height and width. */
    static Layer convolution(int filters, int size) {
        Require.that(size % 2 == 1, "the size of a filter", size, "an odd one, or give stride and padding too");
        return new Convolution(filters, size, 1, size / 2);
    }

    /**
     * Returns a convolution with square filters and the given stride.
     *
     * @param padding the number of zero pixels added on each side, which must be less than {@code size}
     */
    static Layer convolution(int filters, int size, int stride, int padding) {
        return new Convolution(filters, size, stride, padding);
    }

    /**
     * Returns a layer that takes the maximum of each non-overlapping square. Leftover pixels at the right and bottom
     * are dropped.
     */
    static Layer maxPooling(int size) {
        return new Pooling(size, false);
    }

    /**
     * Returns a layer that takes the mean of each non-overlapping square. Leftover pixels at the right and bottom are
     * dropped.
     */
    static Layer averagePooling(int size) {
        return new Pooling(size, true);
    }

    /** Returns a rectified linear unit (ReLU) activation. */
    static Layer relu() {
        return Activation.RELU;
    }

    /** Returns a leaky ReLU activation with a slope of 0.01 for negative inputs. */
    static Layer leakyRelu() {
        return Activation.LEAKY_RELU;
    }

    /** Returns a Gaussian error linear unit (GELU) activation. */
    static Layer gelu() {
        return Activation.GELU;
    }

    /** Returns a hyperbolic tangent activation. */
    static Layer tanh() {
        return Activation.TANH;
    }

    /** Returns a logistic sigmoid activation. */
    static Layer sigmoid() {
        return Activation.SIGMOID;
    }

    /**
     * Returns a layer that zeroes a random fraction of its inputs during training and scales up the other inputs to
     * compensate.
     */
    static Layer dropout(double share) {
        return new Dropout(share);
    }

    /** Returns a layer that flattens its input to one dimension. */
    static Layer flatten() {
        return new Flatten();
    }

    /** Returns a layer that reshapes its input, for example to turn table columns into an image. */
    static Layer reshape(int... shape) {
        return new Reshape(IntStream.of(shape).boxed().toList());
    }

    /** Returns a layer that multiplies its input by a fixed positive factor, such as {@code 1.0 / 255}. */
    static Layer scale(double factor) {
        return new Scale(factor);
    }

    /**
     * Describes a fully connected layer.
     *
     * @param units the number of outputs
     */
    record Dense(int units) implements Layer {
        /** Creates a layer, requiring at least one unit. */
        public Dense {
            Require.atLeast("the number of units", units, 1);
        }
    }

    /**
     * Describes a two-dimensional convolution.
     *
     * @param filters the number of output channels
     * @param size the side length of a filter in pixels
     * @param stride the distance between filter positions in pixels
     * @param padding the number of zero pixels added on each side
     */
    record Convolution(int filters, int size, int stride, int padding) implements Layer {
        /** Creates a layer, requiring positive sizes and a padding from 0 to {@code size - 1}. */
        public Convolution {
            Require.atLeast("the number of filters", filters, 1);
            Require.atLeast("the size of a filter", size, 1);
            Require.atLeast("the stride", stride, 1);
            Require.that(padding >= 0 && padding < size, "the padding", padding, "0 to " + (size - 1));
        }
    }

    /**
     * Describes pooling over non-overlapping squares.
     *
     * @param size the side length of a square in pixels
     * @param averages true for average pooling, or false for max pooling
     */
    record Pooling(int size, boolean averages) implements Layer {
        /** Creates a layer, requiring a positive size. */
        public Pooling {
            Require.atLeast("the pooling size", size, 1);
        }
    }

    /** Lists the elementwise activation functions. */
    enum Activation implements Layer {
        /** Replaces negative inputs with 0. */
        RELU,
        /** Multiplies negative inputs by 0.01. */
        LEAKY_RELU,
        /** Applies the Gaussian error linear unit. */
        GELU,
        /** Applies the hyperbolic tangent. */
        TANH,
        /** Applies the logistic function. */
        SIGMOID
    }

    /**
     * Describes a dropout layer.
     *
     * @param share the fraction of the inputs to zero during training
     */
    record Dropout(double share) implements Layer {
        /** Creates a layer, requiring a fraction of at least 0 and less than 1. */
        public Dropout {
            Require.belowOne("the dropout rate", share);
        }
    }

    /** Describes a layer that flattens its input to one dimension. */
    record Flatten() implements Layer {}

    /**
     * Describes a layer that changes the shape of its input.
     *
     * @param shape the new shape, which must have the same number of elements
     */
    record Reshape(List<Integer> shape) implements Layer {
        /** Creates a layer, requiring one or more positive lengths. */
        public Reshape {
            shape = List.copyOf(shape);
            boolean hasLengths = !shape.isEmpty() && shape.stream().allMatch(length -> length >= 1);
            Require.that(hasLengths, "the shape", shape, "one or more lengths of 1 or more");
        }
    }

    /**
     * Describes a layer that multiplies its input by a constant.
     *
     * @param factor the constant, which is not trained
     */
    record Scale(double factor) implements Layer {
        /** Creates a layer, requiring a finite, positive factor. */
        public Scale {
            Require.positive("the factor", factor);
        }
    }
}
