package io.akkord.execution.code;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognises the libraries of an installation of Akkord, which workers have themselves. Not safe for use by several threads. */
final class InstalledJars {
    private static final String LIST = "classpath.txt";

    private final Map<Path, Set<String>> byFolder = new HashMap<>();

    /** @param jar a real path */
    boolean contains(Path jar) throws IOException {
        Path folder = Objects.requireNonNull(jar.getParent());
        Set<String> names = byFolder.get(folder);
        if (names == null) {
            names = listedFor(folder);
            byFolder.put(folder, names);
        }
        return names.contains(String.valueOf(jar.getFileName()));
    }

    /** The launcher and its list are in the folder of the libraries, or beside that folder in a checkout. */
    private static Set<String> listedFor(Path folder) throws IOException {
        for (Path home : List.of(folder, folder.resolve(".."))) {
            if (folder.endsWith("lib") && Files.isReadable(home.resolve(LIST)) && hasLauncher(home)) {
                return Stream.of(Files.readString(home.resolve(LIST)).strip().split("[:;]"))
                        .map(entry -> entry.replaceFirst(".*[/\\\\]", ""))
                        .collect(Collectors.toSet());
            }
        }
        return Set.of();
    }

    private static boolean hasLauncher(Path folder) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "akkord-launcher-*.jar")) {
            return jars.iterator().hasNext();
        }
    }
}
