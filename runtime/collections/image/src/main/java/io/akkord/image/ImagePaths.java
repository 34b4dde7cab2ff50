package io.akkord.image;

import io.akkord.api.internal.os.LocalPath;
import io.akkord.array.internal.store.InputVersions;
import io.akkord.image.raster.ImageException;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds the images that a path, URL or glob names. An instance serves one search. */
final class ImagePaths {

    private static final List<String> ENDINGS =
            List.of(".jpg", ".jpeg", ".jpe", ".jfif", ".jif", ".png", ".tif", ".tiff", ".bmp", ".dib", ".webp", ".gif");

    /** Selects which of the files in a directory are taken. */
    enum Scope {
        /** Takes the supported images of the directory itself. */
        DIRECTORY,
        /** Takes the supported images at any depth, unless they are hidden. */
        TREE
    }

    /**
     * The result of a search.
     *
     * @param images in the order of their absolute names
     * @param leftOut the other files, and the directories that were not entered, whose names end in a slash
     */
    record Found<T>(List<T> images, List<String> leftOut, Optional<String> version) {}

    private final String text;
    private final Scope scope;
    private final Storage storage = Storage.guarded();
    private final Map<String, StoredFile> listed = new HashMap<>();
    private final List<String> leftOut = new ArrayList<>();

    private ImagePaths(String given, Scope scope) {
        this.text = FileNames.plain(given);
        this.scope = scope;
    }

    /** In a glob, {@code **}{@code /} stands for any number of directories, or none. */
    static Found<String> names(String given, Scope scope) {
        ImagePaths search = new ImagePaths(given, scope);
        Found<String> found = search.find(name -> name);
        return new Found<>(
                found.images,
                found.leftOut,
                Optional.of(InputVersions.digest(
                        found.images.stream().map(search::versionOf).toList())));
    }

    static Found<StoredFile> files(String given, Scope scope) {
        ImagePaths search = new ImagePaths(given, scope);
        return search.find(search::stat);
    }

    private <T> Found<T> find(Function<String, T> form) {
        try {
            List<String> images = Storage.isUrl(text) ? ofUrl() : ofPath();
            return new Found<>(
                    images.stream().map(form).toList(),
                    leftOut.stream().sorted().toList(),
                    Optional.empty());
        } catch (IOException | UncheckedIOException e) {
            throw new ImageException("the images " + FileNames.bare(text) + " cannot be listed: " + e.getMessage(), e);
        }
    }

    private StoredFile stat(String name) {
        try {
            StoredFile known = listed.get(name);
            return known != null ? known : storage.stat(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String versionOf(String name) {
        try {
            StoredFile file = stat(name);
            return FileNames.bare(name) + " " + file.size() + " " + file.version();
        } catch (UncheckedIOException unreadable) {
            // The task that reads the file reports it.
            return FileNames.bare(name);
        }
    }

    private List<String> ofPath() throws IOException {
        if (isGlob(text) && !Location.of(text).canExist()) {
            return matchingPaths();
        }
        Path path = Guard.checked(FileNames.path(text));
        if (!Files.exists(path) && isGlob(text)) {
            return matchingPaths();
        }
        if (Files.isDirectory(path)) {
            return inFolder(FileNames.name(path), walk(path, depth()));
        }
        if (Files.isRegularFile(path)) {
            return List.of(FileNames.name(path));
        }
        throw new ImageException("there is no file or directory " + text
                + " on this machine; specify an existing path, or a glob such as photos/**/*.jpg");
    }

    private List<String> ofUrl() throws IOException {
        if (text.startsWith("http")
                || (!text.contains("*") && storage.find(text).isPresent())) {
            return remembered(List.of(storage.stat(text)));
        }
        if (!isGlob(text)) {
            List<String> files = remembered(storage.files(text, depth()));
            if (scope == Scope.DIRECTORY) {
                storage.names(text).stream()
                        .map(name -> Storage.resolve(text, name))
                        .filter(child -> !listed.containsKey(child))
                        .forEach(folder -> leftOut.add(folder + "/"));
            }
            return inFolder(text, files);
        }
        String begin = text;
        int depth = 0;
        for (; isGlob(begin); depth++) {
            begin = begin.substring(0, begin.lastIndexOf('/'));
        }
        // Storage.list is not used, because it hides names such as a camera's _DSC0001.JPG.
        return matching(begin, text, remembered(storage.files(begin, text.contains("**") ? Integer.MAX_VALUE : depth)));
    }

    private int depth() {
        return scope == Scope.DIRECTORY ? 1 : Integer.MAX_VALUE;
    }

    private List<String> remembered(List<StoredFile> files) {
        files.forEach(file -> listed.put(file.url(), file));
        return files.stream().map(StoredFile::url).toList();
    }

    private static boolean isGlob(String text) {
        return text.chars().anyMatch(c -> "*?{[".indexOf(c) >= 0);
    }

    private List<String> matchingPaths() throws IOException {
        Location pattern = Location.of(text);
        Location base = pattern;
        while (isGlob(base.path())) {
            base = base.parent();
        }
        Path begin = base.toPath();
        if (!Files.isDirectory(Guard.checked(begin))) {
            throw new ImageException("there is no directory " + begin + ", in which " + text + " begins");
        }
        // The walk adds the drive to a path that has none.
        String root = Location.of(begin).url();
        String below = pattern.path().substring(base.path().length());
        int depth = below.contains("**") ? Integer.MAX_VALUE : below.split("/").length;
        return matching(root, root + below, walk(begin, depth));
    }

    /** Returns the files, and for a search without a glob notes the broken links and the directories that are not entered. */
    private List<String> walk(Path folder, int depth) throws IOException {
        boolean follows = scope != Scope.DIRECTORY || depth == 1;
        List<String> files = new ArrayList<>();
        Set<FileVisitOption> options = follows ? Set.of(FileVisitOption.FOLLOW_LINKS) : Set.of();
        Files.walkFileTree(folder, options, depth, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) throws IOException {
                if (Files.isSymbolicLink(path)) {
                    Guard.checked(path);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
                if (Files.isRegularFile(path)) {
                    files.add(nameOf(path));
                } else if (!Files.isDirectory(path) || depth == 1) {
                    leftOut.add(nameOf(path) + (Files.isDirectory(path) ? "/" : ""));
                }
                return FileVisitResult.CONTINUE;
            }

            // The root of a disk has directories of the system, which a user cannot open.
            @Override
            public FileVisitResult visitFileFailed(Path path, IOException failure) throws IOException {
                String name = nameOf(path);
                boolean isOfSystem = isHidden(nameOf(folder) + "/", name) || name.endsWith("/lost+found");
                if (!(failure instanceof AccessDeniedException && isOfSystem)) {
                    throw failure;
                }
                leftOut.add(name + "/");
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }

    private static String nameOf(Path path) {
        return LocalPath.withSlashes(path.toAbsolutePath().normalize().toString());
    }

    private List<String> inFolder(String folder, List<String> files) {
        return select(files, file -> isTaken(file) && (scope == Scope.DIRECTORY || !isHidden(folder, file)));
    }

    /** A glob that ends in a name or an extension says itself which files are images. */
    private List<String> matching(String folder, String glob, List<String> files) {
        Predicate<String> matches = variants(glob).stream().map(LocalPath::glob).reduce(file -> false, Predicate::or);
        leftOut.removeIf(matches.negate());
        return select(
                files.stream().filter(matches).toList(),
                file -> !isOfMacOs(file)
                        && (scope == Scope.DIRECTORY
                                || ((isTaken(file) || !glob.endsWith("*"))
                                        && (isHidden(folder, glob) || !isHidden(folder, file)))));
    }

    /** Java takes the two stars for one folder at least. Groups in braces cannot hold others. */
    private static List<String> variants(String glob) {
        return glob.contains("{")
                ? List.of(glob, glob.replace("/**/", "/"))
                : List.of(glob.replace("/**/", "{/,/**/}"));
    }

    /** Also takes photos in a format that cannot be decoded, so that each of them gets an error. */
    private static boolean isTaken(String file) {
        return isImage(file) || (LeftOut.isHeif(file) && !isOfMacOs(file));
    }

    static boolean isImage(String file) {
        String name = file.toLowerCase(Locale.ROOT);
        return ENDINGS.stream().anyMatch(name::endsWith) && !isOfMacOs(file);
    }

    private static boolean isHidden(String folder, String file) {
        return file.indexOf("/.", folder.length() - 1) >= 0;
    }

    /** What macOS keeps beside a file on the disks of others: attributes, under the file's name with its ending. */
    private static boolean isOfMacOs(String file) {
        return file.startsWith("._", file.lastIndexOf('/') + 1);
    }

    private List<String> select(List<String> files, Predicate<String> isImage) {
        files.stream().filter(isImage.negate()).forEach(leftOut::add);
        List<String> images =
                files.stream().filter(isImage).sorted().map(FileNames::absolute).toList();
        if (images.isEmpty()) {
            throw new ImageException("there is no image in " + (scope == Scope.DIRECTORY ? "" : "or below ") + text
                    + (leftOut.isEmpty() ? "" : ", but " + LeftOut.kinds(leftOut)) + "; images end in "
                    + String.join(" ", ENDINGS));
        }
        return images;
    }
}
