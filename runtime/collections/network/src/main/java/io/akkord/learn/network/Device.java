package io.akkord.learn.network;

/**
 * Selects where the gradients of a {@link Network} are computed. The device affects the last bits of the trained
 * weights.
 */
public enum Device {
    /** Runs on any worker, using a GPU if the worker has a GPU and the CUDA build of libtorch. */
    ANY,
    /** Runs on the CPU of any worker. */
    CPU,
    /** Runs only on workers with the resource {@code gpu}. Each task occupies one unit of the resource. */
    GPU
}
