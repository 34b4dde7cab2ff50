package io.akkord.image;

/**
 * Describes an image file that has been written durably.
 *
 * @param file the absolute path or URL
 * @param bytes the file size in bytes
 * @param sha256 the SHA-256 hash of the contents, as 64 hexadecimal digits
 */
public record Saved(String file, long bytes, String sha256) {}
