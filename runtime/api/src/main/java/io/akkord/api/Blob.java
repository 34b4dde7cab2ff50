package io.akkord.api;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Bytes that never change, as a value between tasks. */
public record Blob(byte[] bytes) {
    /** The bytes of a file, which is gone afterwards. */
    public static Blob take(Path file) throws IOException {
        Blob blob = new Blob(Files.readAllBytes(file));
        Files.delete(file);
        return blob;
    }

    public long size() {
        return bytes.length;
    }

    public InputStream open() throws IOException {
        return new ByteArrayInputStream(bytes);
    }

    /** Makes a new file with these bytes, which is to be read or deleted, never changed. */
    public void copyTo(Path file) throws IOException {
        Files.write(file, bytes);
    }
}
