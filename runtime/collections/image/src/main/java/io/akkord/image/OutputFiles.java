package io.akkord.image;

import io.akkord.api.internal.os.LocalPath;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Where the results of images are written. */
final class OutputFiles {

    private OutputFiles() {}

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
    private static String real(String file) {
        try {
            return Storage.isUrl(file) ? file : Path.of(file).toRealPath().toString();
        } catch (IOException e) {
            return file;
        }
    }
}
