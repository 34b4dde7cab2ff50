package io.akkord.image;

import io.akkord.api.internal.os.LocalPath;
import io.akkord.image.internal.kernel.Picture;
import io.akkord.image.raster.ImageException;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Where the results of images are written. */
final class OutputFiles {

    static final int QUALITY = 90;

    /** Precedes the position and size in the name of a crop, as in a W3C media fragment. */
    static final String CROP = "#xywh=";

    private static final List<String> ENDINGS = List.of("bmp", "jpeg", "jpg", "png", "tif", "tiff", "webp");

    private OutputFiles() {}

    static void requireFormat(String ending, int quality) {
        if (!ENDINGS.contains(ending)) {
            throw new IllegalArgumentException("the file extension is \"" + ending + "\"; use one of " + ENDINGS);
        }
        if (quality < 1 || quality > 100) {
            throw new IllegalArgumentException("the quality is " + quality + "; use 1 to 100");
        }
    }

    /** Returns the path below the output directory, without an extension. Only a relative name keeps its directories. */
    static String relativeStem(String name) {
        String[] parts = name.split(CROP, -1);
        String path = LocalPath.withSlashes(parts[0]);
        boolean isRelative = !path.contains(":") && !path.matches("(?s)(.*/)?\\.{0,2}(/.*)?");
        parts[0] = (isRelative ? path : lastName(path)).replaceFirst("(?<=[^/])\\.[A-Za-z]\\w{1,4}$", "");
        for (int i = 1; i < parts.length; i++) {
            parts[i] = parts[i].replaceAll("\\W", "-");
        }
        return String.join("-", parts);
    }

    /**
     * Writes a file, whole or not at all. Writing the same bytes again does no harm, so a task may be repeated.
     *
     * @param remedy what to do if the file exists with other content, and may not be overwritten
     */
    static Saved write(String target, byte[] encoded, boolean overwrites, String remedy) throws IOException {
        Storage storage = Storage.guarded();
        if (overwrites) {
            storage.write(target, Storage.Content.of(encoded));
        } else if (!storage.createIfAbsent(target, Storage.Content.of(encoded)) && !holds(storage, target, encoded)) {
            throw new ImageException(FileNames.bare(target) + " exists with other content; " + remedy);
        }
        return saved(target, encoded);
    }

    private static boolean holds(Storage storage, String target, byte[] encoded) throws IOException {
        StoredFile file = storage.stat(target);
        return file.size() == encoded.length && Arrays.equals(storage.read(file, 0, encoded.length), encoded);
    }

    private static Saved saved(String target, byte[] encoded) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(encoded);
            return new Saved(target, encoded.length, HexFormat.of().formatHex(hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** A file of its own for each name, in one folder: the name without folder and ending, longer if it is taken. */
    static List<String> of(List<String> names, String folder, String ending) {
        String whole = FileNames.absolute(folder);
        Set<String> taken = new HashSet<>();
        List<String> targets = new ArrayList<>(names.size());
        for (String name : names) {
            String base = lastName(Storage.isUrl(name) ? FileNames.bare(name) : LocalPath.withSlashes(name));
            String stem = base.contains(".") ? base.substring(0, base.lastIndexOf('.')) : base;
            String free = stem;
            for (int i = 2; !taken.add(free.toLowerCase(Locale.ROOT)); i++) {
                free = stem + "-" + i;
            }
            targets.add(Storage.resolve(whole, free + "." + ending));
        }
        return targets;
    }

    private static String lastName(String path) {
        String[] names = path.split("/");
        return names.length == 0 ? "image" : names[names.length - 1];
    }

    /** Refuses to write over what is read, by whatever name: a task that runs again must find what it read the first time. */
    static void requireApart(List<String> targets, List<String> read) {
        List<String> there = targets.stream()
                .filter(target -> Storage.isUrl(target) || Files.exists(Path.of(target)))
                .toList();
        if (there.isEmpty()) {
            return;
        }
        Set<String> sources = read.stream().map(OutputFiles::real).collect(Collectors.toSet());
        there.stream()
                .filter(target -> sources.contains(real(target)))
                .findFirst()
                .ifPresent(target -> {
                    throw new IllegalArgumentException("the image " + target
                            + " would be overwritten while it is read; save to another directory");
                });
    }

    /** The one name of a file that links, and disks without large and small letters, give several. */
    static String real(String file) {
        try {
            return Storage.isUrl(file) ? file : Path.of(file).toRealPath().toString();
        } catch (IOException | InvalidPathException e) {
            return file;
        }
    }

    /** @param refusesLoss whether a format is refused that cannot hold all bits of the samples */
    static byte[] encode(Picture picture, String ending, int quality, boolean refusesLoss) {
        String format = ending.equals("jpg") ? "jpeg" : ending;
        return refusesLoss ? picture.encodeAllBits(format, quality) : picture.encode(format, quality);
    }
}
