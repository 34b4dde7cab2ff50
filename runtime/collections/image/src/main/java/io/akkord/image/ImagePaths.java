package io.akkord.image;

import io.akkord.api.internal.os.LocalPath;
import io.akkord.image.raster.ImageException;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.store.LocalAccess;
import io.akkord.storage.store.Location;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which files a text names.
 *
 * @param images absolute, in the order of their names
 * @param leftOut files beside them that are no images by their names
 */
record ImagePaths(List<String> images, List<String> leftOut) {

    private static final List<String> ENDINGS =
            List.of(".jpg", ".jpeg", ".jpe", ".jfif", ".jif", ".png", ".tif", ".tiff", ".bmp", ".dib", ".webp", ".gif");

    /**
     * A file, the images of a folder (not of those below it), or what matches a glob, in which {@code **}{@code /} stands for any
     * folders or none.
     */
    static ImagePaths of(String given) {
        String text = FileNames.plain(given);
        try {
            if (Storage.isUrl(text)) {
                return ofUrl(text);
            }
            if (isGlob(text) && !Location.of(text).canExist()) {
                return matching(text);
            }
            Path path = LocalAccess.checked(FileNames.path(text));
            if (!Files.exists(path) && isGlob(text)) {
                return matching(text);
            }
            if (Files.isDirectory(path)) {
                return inFolder(path);
            }
            if (Files.isRegularFile(path)) {
                return new ImagePaths(List.of(FileNames.name(path)), List.of());
            }
        } catch (IOException | UncheckedIOException e) {
            throw new ImageException("the images " + FileNames.bare(text) + " cannot be listed: " + e.getMessage(), e);
        }
        throw new ImageException("there is no file or directory " + text
                + " on this machine; specify an existing path, or a glob such as photos/**/*.jpg");
    }

    /** Not by {@link Storage#list}, which hides names such as a camera's {@code _DSC0001.JPG}. */
    private static ImagePaths ofUrl(String url) throws IOException {
        Storage storage = Storage.guarded();
        if (url.startsWith("http") || (!url.contains("*") && storage.find(url).isPresent())) {
            return new ImagePaths(List.of(storage.stat(url).url()), List.of());
        }
        if (!isGlob(url)) {
            return sorted(url, storage.files(url, 1).stream().map(StoredFile::url), ImagePaths::isImage);
        }
        String begin = url;
        int depth = 0;
        for (; isGlob(begin); depth++) {
            begin = begin.substring(0, begin.lastIndexOf('/'));
        }
        Predicate<String> matches = matcher(url);
        return sorted(
                url,
                storage.files(begin, url.contains("**") ? Integer.MAX_VALUE : depth).stream()
                        .map(StoredFile::url)
                        .filter(matches),
                file -> !isOfMacOs(file));
    }

    private static boolean isGlob(String text) {
        return text.chars().anyMatch(c -> "*?{[".indexOf(c) >= 0);
    }

    private static ImagePaths inFolder(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return sorted(folder.toString(), names(files), ImagePaths::isImage);
        }
    }

    private static ImagePaths matching(String glob) throws IOException {
        Location pattern = Location.of(glob);
        Location base = pattern;
        while (isGlob(base.path())) {
            base = base.parent();
        }
        Path begin = base.toPath();
        // The walk adds the drive to a path that has none.
        Predicate<String> matches = matcher(
                Location.of(begin).url() + pattern.path().substring(base.path().length()));
        if (!Files.isDirectory(LocalAccess.checked(begin))) {
            throw new ImageException("there is no directory " + begin + ", in which " + glob + " begins");
        }
        try (Stream<Path> files = Files.walk(begin)) {
            return sorted(glob, names(files).filter(matches), file -> !isOfMacOs(file));
        }
    }

    private static Predicate<String> matcher(String pattern) {
        return variants(pattern).stream().map(LocalPath::glob).reduce(file -> false, Predicate::or);
    }

    /** Java takes the two stars for one folder at least. Groups in braces cannot hold others. */
    private static List<String> variants(String glob) {
        return glob.contains("{")
                ? List.of(glob, glob.replace("/**/", "/"))
                : List.of(glob.replace("/**/", "{/,/**/}"));
    }

    static boolean isImage(String file) {
        String name = file.toLowerCase(Locale.ROOT);
        return ENDINGS.stream().anyMatch(name::endsWith) && !isOfMacOs(file);
    }

    /** What macOS keeps beside a file on the disks of others: attributes, under the file's name with its ending. */
    private static boolean isOfMacOs(String file) {
        return file.startsWith("._", file.lastIndexOf('/') + 1);
    }

    private static Stream<String> names(Stream<Path> paths) {
        return paths.filter(Files::isRegularFile)
                .map(file ->
                        LocalPath.withSlashes(file.toAbsolutePath().normalize().toString()));
    }

    private static ImagePaths sorted(String what, Stream<String> files, Predicate<String> isImage) {
        List<String> all = files.sorted().toList();
        List<String> images =
                all.stream().filter(isImage).map(FileNames::absolute).toList();
        List<String> leftOut = all.stream().filter(isImage.negate()).toList();
        if (images.isEmpty()) {
            throw new ImageException("there is no image in " + what
                    + (leftOut.isEmpty() ? "" : ", but " + LeftOut.kinds(leftOut)) + "; images end in "
                    + String.join(" ", ENDINGS));
        }
        return new ImagePaths(images, leftOut);
    }
}
