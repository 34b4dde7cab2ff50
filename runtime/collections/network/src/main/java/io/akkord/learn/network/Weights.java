package io.akkord.learn.network;

/** A network as it is at one step: what a gradient is computed of. For workers. */
record Weights(Plan plan, float[] values) {}
