package io.akkord.core.protocol;

/**
 * A piece of a file of code that is being uploaded.
 *
 * @param upload distinguishes clients that send the same file at the same time
 */
public record CodePart(String hash, long upload, int index, boolean last, byte[] bytes) {}
