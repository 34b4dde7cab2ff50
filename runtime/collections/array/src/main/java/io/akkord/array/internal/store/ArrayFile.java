package io.akkord.array.internal.store;

import io.akkord.api.internal.os.LocalPath;
import io.akkord.array.internal.commit.ArrayFolder;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.ReadAhead;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.Location;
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
        return path.isPresent() ? Optional.of(Guard.checked(path.get())) : path;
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
        return Storage.guarded().names(located());
    }

    /** Whether it is a file. */
    public boolean exists() throws IOException {
        return Storage.guarded().find(located()).isPresent();
    }

    /** Returns a text that changes with the file. */
    String version() {
        try {
            StoredFile file = Storage.guarded().stat(located());
            return file.size() + " " + file.version();
        } catch (IOException e) {
            throw failed("read", e);
        }
    }

    /** A local file stays open, so that a range is one call of the system. */
    StoredBytes open() throws IOException {
        Optional<Path> path = allowedPath();
        return path.isPresent()
                ? StoredBytes.of(FileChannel.open(path.get()))
                : StoredBytes.of(
                        new ReadAhead(Storage.guarded(), Storage.guarded().stat(url)));
    }

    InputStream stream() throws IOException {
        Optional<Path> path = allowedPath();
        return path.isPresent()
                ? Files.newInputStream(path.get())
                : Storage.guarded().open(Storage.guarded().stat(url));
    }

    String text() throws IOException {
        try (InputStream in = stream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Whole or not at all. */
    public void write(Storage.Content content) {
        try {
            Storage.guarded().write(located(), content);
        } catch (IOException e) {
            throw failed("write", e);
        }
    }

    /** Returns this directory as the place of an array. */
    ArrayFolder folder(ArrayFolder.Format format) {
        return new ArrayFolder(
                Storage.guarded(), Location.of(resolve("file").located()).parent(), format);
    }

    /** Of a local one, the directory in which it really lies. */
    Optional<ArrayFile> parent() {
        Location location = path().map(path -> Location.of(real(path))).orElseGet(() -> Location.of(url));
        return location.path().isEmpty()
                ? Optional.empty()
                : Optional.of(of(location.parent().url()));
    }

    public UncheckedIOException notSaved(IOException cause) {
        return new UncheckedIOException("cannot save an array in " + this + ": " + cause.getMessage(), cause);
    }

    /** If it is there, and no folder. */
    public void delete() throws IOException {
        if (exists()) {
            Storage.guarded().delete(located());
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

    /** In a URL two dots take back the name before them; in a path they lead out of where a link has led. */
    public String located() {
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
