package io.akkord.learn.network;

import io.akkord.learn.internal.fitting.Require;

/**
 * Configures how gradients update a network's weights, following PyTorch's formulas. The optimizer's state is
 * checkpointed with the weights.
 *
 * <pre>{@code
 * Network network = Network.dense(64).withOptimiser(Optimiser.adamW(0.003).withDecay(Optimiser.Decay.COSINE));
 * }</pre>
 *
 * @param kind the optimization algorithm
 * @param rate the initial learning rate
 * @param momentum the momentum of SGD, or the first beta of Adam
 * @param weightDecay the L2 factor that is added to the gradient, or that AdamW applies directly to the weights
 * @param decay the learning rate schedule
 */
public record Optimiser(Kind kind, double rate, double momentum, double weightDecay, Decay decay) {
    private static final double MOMENTUM = 0.9;
    private static final double SECOND_BETA = 0.999;
    private static final float EPSILON = 1e-8f;

    /** Keeps the means of gradients that have become 0 from sinking among the subnormal numbers, which are many times as slow. */
    private static final float FLOOR = 1e-30f;

    /** Lists the supported optimization algorithms. */
    public enum Kind {
        /** Selects stochastic gradient descent with momentum. */
        SGD,
        /** Selects the Adam algorithm. */
        ADAM,
        /** Selects Adam with decoupled weight decay. */
        ADAM_W
    }

    /** Lists the schedules by which the learning rate changes from the start to the end of training. */
    public enum Decay {
        /** Keeps the learning rate constant. */
        NONE,
        /** Reduces the learning rate linearly to 0. */
        LINEAR,
        /** Reduces the learning rate to 0 along half a cosine wave. */
        COSINE
    }

    /** Creates an optimizer, rejecting settings that are out of range. */
    public Optimiser {
        Require.positive("the learning rate", rate);
        Require.belowOne("the momentum", momentum);
        Require.that(
                weightDecay >= 0 && Double.isFinite(weightDecay),
                "the weight decay",
                weightDecay,
                "a finite number of 0 or more");
    }

    /** Returns stochastic gradient descent with the given learning rate and a momentum of 0.9. */
    public static Optimiser sgd(double rate) {
        return new Optimiser(Kind.SGD, rate, MOMENTUM, 0, Decay.NONE);
    }

    /** Returns Adam with the given learning rate, betas of 0.9 and 0.999, and no weight decay. */
    public static Optimiser adam(double rate) {
        return new Optimiser(Kind.ADAM, rate, MOMENTUM, 0, Decay.NONE);
    }

    /** Returns AdamW with the given learning rate and a weight decay of 0.01. */
    public static Optimiser adamW(double rate) {
        return new Optimiser(Kind.ADAM_W, rate, MOMENTUM, 0.01, Decay.NONE);
    }

    /**
     * Returns a copy with the given momentum or first beta, which must be at least 0 and less than 1. The default is
     * 0.9.
     */
    public Optimiser withMomentum(double value) {
        return new Optimiser(kind, rate, value, weightDecay, decay);
    }

    /** Returns a copy with the given non-negative weight decay. */
    public Optimiser withWeightDecay(double value) {
        return new Optimiser(kind, rate, momentum, value, decay);
    }

    /** Returns a copy with the given learning rate schedule. The rate is constant by default. */
    public Optimiser withDecay(Decay value) {
        return new Optimiser(kind, rate, momentum, weightDecay, value);
    }

    /** What it remembers of so many weights, before the first step. */
    Moments start(int weights) {
        return new Moments(0, new float[weights], new float[kind == Kind.SGD ? 0 : weights]);
    }

    /**
     * Changes weights and moments in place, and gives the latter with the step counted.
     *
     * @param done the share of the training that lies before this step
     */
    Moments step(float[] weights, Moments moments, float[] gradient, double done) {
        double now = rate
                * switch (decay) {
                    case NONE -> 1;
                    case LINEAR -> 1 - done;
                    case COSINE -> (1 + StrictMath.cos(Math.PI * done)) / 2;
                };
        Moments next = new Moments(moments.steps() + 1, moments.first(), moments.second());
        if (kind == Kind.SGD) {
            descend(weights, next.first(), gradient, (float) now);
        } else {
            adapt(weights, next, gradient, now);
        }
        return next;
    }

    private void descend(float[] weights, float[] velocity, float[] gradient, float now) {
        float kept = (float) momentum;
        float penalty = (float) weightDecay;
        for (int i = 0; i < weights.length; i++) {
            velocity[i] = kept * velocity[i] + (gradient[i] + penalty * weights[i]) + FLOOR;
            weights[i] -= now * velocity[i];
        }
    }

    private void adapt(float[] weights, Moments moments, float[] gradient, double now) {
        float[] mean = moments.first();
        float[] square = moments.second();
        float first = (float) momentum;
        float second = (float) SECOND_BETA;
        float penalty = kind == Kind.ADAM ? (float) weightDecay : 0;
        float shrunk = kind == Kind.ADAM_W ? (float) (1 - now * weightDecay) : 1;
        float length = (float) (now / (1 - StrictMath.pow(momentum, (double) moments.steps())));
        float unbiased = (float) (1 / Math.sqrt(1 - StrictMath.pow(SECOND_BETA, (double) moments.steps())));
        for (int i = 0; i < weights.length; i++) {
            float slope = gradient[i] + penalty * weights[i];
            mean[i] = first * mean[i] + (1 - first) * slope + FLOOR;
            square[i] = second * square[i] + (1 - second) * slope * slope + FLOOR;
            weights[i] = shrunk * weights[i] - length * mean[i] / ((float) Math.sqrt(square[i]) * unbiased + EPSILON);
        }
    }
}
