package io.akkord.learn.onnx.internal;

/**
 * Marks the failure to load a network, which says nothing about the image or the record at hand. A stream knows this class
 * by its name, and waits instead of treating each record as poison.
 */
public final class NetworkUnavailable extends Exception {
    private static final long serialVersionUID = 1;

    public NetworkUnavailable(Throwable cause) {
        super("the network is not available on this worker", cause);
    }
}
