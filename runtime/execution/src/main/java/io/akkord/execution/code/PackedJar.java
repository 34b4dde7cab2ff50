package io.akkord.execution.code;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A jar that is made in memory. The same files give the same bytes, whenever and in whichever order they were written. One thread. */
final class PackedJar {

    private static final int MOST_BYTES = 128 << 20;
    private static final LocalDateTime TIMELESS = LocalDateTime.of(2000, 1, 1, 0, 0);

    private final String origin;
    private final Map<String, CodeFile.Content> files = new TreeMap<>();
    private long size;

    PackedJar(String origin) {
        this.origin = origin;
    }

    void add(String name, byte[] bytes) throws IOException {
        add(name, bytes.length, () -> new ByteArrayInputStream(bytes));
    }

    void add(String name, long bytes, CodeFile.Content content) throws IOException {
        size += bytes;
        if (size > MOST_BYTES) {
            throw new IOException(origin + " has more than " + (MOST_BYTES >> 20)
                    + " MiB; remove data files from it, or package it as a plain jar");
        }
        files.put(name, content);
        // Libraries that scan a package ask for its folder.
        for (int end = name.indexOf('/'); end > 0; end = name.indexOf('/', end + 1)) {
            files.put(name.substring(0, end + 1), InputStream::nullInputStream);
        }
    }

    /** The jar; empty if a worker needs nothing of it. */
    Optional<CodeFile> finish() throws IOException {
        if (files.isEmpty() || ProvidedClasses.isModule(files.keySet())) {
            return Optional.empty();
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, CodeFile.Content> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(TIMELESS);
                jar.putNextEntry(entry);
                try (InputStream content = file.getValue().open()) {
                    content.transferTo(jar);
                }
            }
        }
        return Optional.of(CodeFile.of(bytes.toByteArray(), origin));
    }
}
