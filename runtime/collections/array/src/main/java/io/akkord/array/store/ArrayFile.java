package io.akkord.array.store;

import io.akkord.api.internal.os.LocalPath;
import io.akkord.storage.ReadAhead;
import io.akkord.storage.Storage;
import io.akkord.storage.store.LocalAccess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A file or a folder of an array. What is missing is a {@link java.nio.file.NoSuchFileException}.
 *
 * @param url as tasks have it; of a local one its absolute path
 */
public record ArrayFile(String url) {

    /** Of a path or a URL. */
    public static ArrayFile of(String text) {
        return Storage.isUrl(text) ? new ArrayFile(Storage.absolute(text)) : of(Path.of(text));
    }

    public static ArrayFile of(Path path) {
        return new ArrayFile(path.toAbsolutePath().toString());
    }

    /** Empty unless it is local. */
    public Optional<Path> path() {
        return Storage.isUrl(url) ? Optional.empty() : Optional.of(Path.of(url));
    }

    /** As {@link #path}, but throws if this task may not reach it. */
    Optional<Path> allowedPath() throws IOException {
        Optional<Path> path = path();
        return path.isPresent() ? Optional.of(LocalAccess.checked(path.get())) : path;
    }

    public ArrayFile resolve(String relative) {
        return path().map(path -> of(path.resolve(relative)))
                .orElseGet(() -> new ArrayFile(Storage.resolve(url, relative)));
    }

    /** The names of what is in this folder. */
    public List<String> names() throws IOException {
        if (allowedPath().filter(path -> !Files.isDirectory(path)).isPresent()) {
            throw new NoSuchFileException(url, null, "no such directory");
        }
        return storage().names(located());
    }

    /** Whether it is a file. */
    boolean exists() throws IOException {
        return storage().find(located()).isPresent();
    }

    /** A local file stays open, so that a range is one call of the system. */
    StoredBytes open() throws IOException {
        Optional<Path> path = allowedPath();
        return path.isPresent()
                ? StoredBytes.of(FileChannel.open(path.get()))
                : StoredBytes.of(new ReadAhead(storage(), storage().stat(url)));
    }

    InputStream stream() throws IOException {
        Optional<Path> path = allowedPath();
        return path.isPresent()
                ? Files.newInputStream(path.get())
                : storage().open(storage().stat(url));
    }

    String text() throws IOException {
        try (InputStream in = stream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Whole or not at all. */
    void write(Storage.Content content) {
        try {
            storage().write(located(), content);
        } catch (IOException e) {
            throw failed("write", e);
        }
    }

    void moveTo(ArrayFile target) throws IOException {
        storage().move(located(), target.located());
    }

    /** If it is there, and no folder. */
    void delete() throws IOException {
        if (exists()) {
            storage().delete(located());
        }
    }

    /** What to throw when it cannot be read or written; the cause may name a right or a server. */
    public UncheckedIOException failed(String verb, IOException cause) {
        return new UncheckedIOException(
                "cannot " + verb + " " + this
                        + (path().isPresent() && !(cause instanceof AccessDeniedException)
                                ? ""
                                : ": " + cause.getMessage()),
                cause);
    }

    Storage storage() {
        return Storage.guardedUnlessLocal(url);
    }

    /** In a URL two dots take back the name before them; in a path they lead out of where a link has led. */
    String located() {
        return path().filter(path -> LocalPath.withSlashes(url).contains("/.."))
                .map(path -> real(path.resolveSibling(""))
                        .resolve(path.getFileName())
                        .toString())
                .orElse(url);
    }

    /** An absolute path without links, as far as it is there. */
    public static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            Path parent = path.getParent();
            return parent == null ? path : real(parent).resolve(path.getFileName());
        }
    }

    /** Without the query of a URL, which may hold a signature. */
    @Override
    public String toString() {
        return path().isPresent() ? url : Storage.resolve(url, "");
    }
}
