package io.akkord.image;

import io.akkord.api.internal.os.LocalPath;
import io.akkord.image.raster.ImageException;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.store.Guard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Files by their names: URLs, and paths, which not every Java can write: one that was started without a locale knows ASCII. */
final class FileNames {

    private FileNames() {}

    /**
     * The file of a name.
     *
     * @throws ImageException if this Java cannot have such a file
     */
    static Path path(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            throw new ImageException("the file name " + name + " cannot be used: " + e.getReason() + advice(), e);
        }
    }

    /**
     * The absolute name of a file, by which {@link #path} finds it again.
     *
     * @throws ImageException if there is none
     */
    static String name(Path file) {
        String name = LocalPath.withSlashes(file.toAbsolutePath().normalize().toString());
        path(name);
        return name;
    }

    /** A URL as all processes read it, a {@code file:} one as its path; a path as it is. */
    static String plain(String text) {
        return Storage.isUrl(text) ? Storage.absolute(text) : text;
    }

    /** The absolute name of what a path or a URL means. */
    static String absolute(String text) {
        return Storage.isUrl(text) ? Storage.absolute(text) : name(path(text));
    }

    /** A URL without its query, which may hold a signature; a path as it is. */
    static String bare(String name) {
        return Storage.isUrl(name) ? Storage.resolve(name, "") : name;
    }

    /** The bytes of a file. */
    static byte[] read(String name) throws IOException {
        if (!Storage.isUrl(name)) {
            return Files.readAllBytes(Guard.checked(path(name)));
        }
        Storage storage = Storage.guarded();
        return storage.read(storage.stat(name), 0, Integer.MAX_VALUE);
    }

    private static String advice() {
        String letters = System.getProperty("sun.jnu.encoding", "UTF-8");
        return letters.equals("UTF-8")
                ? ""
                : ". This JVM was started with the character set " + letters
                        + "; set LANG=C.UTF-8 and unset LC_ALL before you start it";
    }
}
