package io.akkord.bag.value;

/**
 * Holds the complete contents of a file.
 *
 * @param url the path or URL of the file
 * @param bytes the stored bytes, which are not decompressed
 */
public record FileBytes(String url, byte[] bytes) {}
