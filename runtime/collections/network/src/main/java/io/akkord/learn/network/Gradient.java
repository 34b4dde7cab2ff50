package io.akkord.learn.network;

import io.akkord.api.internal.WorkerCallable;

/**
 * Of the loss of some rows of a batch, by each weight. Those of all its rows add up to that of the batch. For workers.
 */
@WorkerCallable
record Gradient(float[] values, double loss, int rows) {
    public Gradient plus(Gradient other) {
        float[] sum = new float[values.length];
        for (int i = 0; i < sum.length; i++) {
            sum[i] = values[i] + other.values[i];
        }
        return new Gradient(sum, loss + other.loss, rows + other.rows);
    }
}
