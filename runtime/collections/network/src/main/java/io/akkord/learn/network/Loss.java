package io.akkord.learn.network;

import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.Require;

/**
 * Selects the loss function whose weighted mean a network minimizes.
 *
 * @param kind the loss function
 * @param threshold the Huber threshold in units of the label, or 1 for other losses
 */
public record Loss(Kind kind, double threshold) {

    /** Lists the supported loss functions. */
    public enum Kind {
        /** Selects cross-entropy, for classification. */
        CROSS_ENTROPY,
        /** Selects the squared error, for regression. */
        SQUARED,
        /** Selects the absolute error, for regression. */
        ABSOLUTE,
        /** Selects the Huber loss, for regression. */
        HUBER
    }

    /** Creates a loss, requiring a finite, positive threshold. */
    public Loss {
        Require.positive("the threshold of the loss", threshold);
    }

    /** Returns the cross-entropy loss, which is the default for classification. */
    public static Loss crossEntropy() {
        return new Loss(Kind.CROSS_ENTROPY, 1);
    }

    /** Returns the squared error, which is the default for regression and makes the network predict the mean. */
    public static Loss squared() {
        return new Loss(Kind.SQUARED, 1);
    }

    /** Returns the absolute error, which makes a regression network predict the median. */
    public static Loss absolute() {
        return new Loss(Kind.ABSOLUTE, 1);
    }

    /**
     * Returns the Huber regression loss, which is quadratic for errors up to the threshold and linear for larger
     * errors.
     */
    public static Loss huber(double threshold) {
        return new Loss(Kind.HUBER, threshold);
    }

    Target.Kind labels() {
        return kind == Kind.CROSS_ENTROPY ? Target.Kind.CLASSES : Target.Kind.NUMBER;
    }
}
