package io.akkord.image;

/** Selects how a pipeline handles an image that cannot be read. */
public enum OnDamage {
    /** Fails the graph with an error that identifies the image. */
    FAIL,
    /** Continues with the other images and reports the reason in the image's {@link Processed} result. */
    SKIP
}
