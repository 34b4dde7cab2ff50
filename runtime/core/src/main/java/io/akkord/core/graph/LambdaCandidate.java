package io.akkord.core.graph;

/**
 * A lambda on a worker that could succeed one which is no longer found, because it has the same class and signature.
 *
 * @param source its file and first line, such as {@code Shop.java:12}, or its generated name if these are unknown
 * @param fingerprint its portable {@link CodeFingerprint}
 */
public record LambdaCandidate(String source, long fingerprint) {}
