package io.akkord.cluster.tls;

import io.akkord.api.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What stands in some files, read anew when one of them has changed. While they cannot be read, or do not fit each other, as
 * in the middle of a renewal, what they had before counts. Safe for use by several threads.
 */
final class FreshFiles<T> implements Supplier<T> {

    private static final Logger log = LoggerFactory.getLogger(FreshFiles.class);

    private final List<Path> files;
    private final Supplier<T> read;
    private List<String> marks = List.of();
    private @Nullable T latest;

    /** @param read throws a {@link SettingsException} if the files cannot be used */
    FreshFiles(List<Path> files, Supplier<T> read) {
        this.files = files;
        this.read = read;
    }

    /** @throws SettingsException if the files cannot be used, and never could */
    @Override
    public synchronized T get() {
        List<String> now = marks();
        T known = latest;
        if (known != null && now.equals(marks)) {
            return known;
        }
        try {
            T fresh = read.get();
            // What was made by reading is looked at again.
            marks = known == null ? marks() : now;
            latest = fresh;
            return fresh;
        } catch (SettingsException e) {
            if (known == null) {
                throw e;
            }
            marks = now;
            log.warn("the previously loaded files remain in use: {}", e.getMessage());
            return known;
        }
    }

    private List<String> marks() {
        List<String> all = new ArrayList<>();
        for (Path file : files) {
            try {
                BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
                all.add(found.lastModifiedTime() + " " + found.size() + " " + found.fileKey());
            } catch (IOException e) {
                all.add("");
            }
        }
        return all;
    }
}
