package io.akkord.cluster.launcher;

import io.akkord.api.internal.os.OperatingSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Splits DuckDB's jar for the script {@code akkord}. The driver unpacks its native library at each start if the jar has one, and
 * otherwise loads it from the jar's folder.
 */
public final class EngineUnpacker {
    private static final String LIBRARY = "libduckdb_java.so_";

    private EngineUnpacker() {}

    /** Takes the jar and an empty folder. Fails if this machine cannot load the library from there. */
    @SuppressWarnings("restricted")
    public static void main(String[] args) throws IOException {
        Path jar = Path.of(args[0]);
        Path folder = Path.of(args[1]).toAbsolutePath();
        Path library = folder.resolve(LIBRARY + platform());
        Path classes = folder.resolve(jar.getFileName());
        try (ZipFile whole = new ZipFile(jar.toFile());
                ZipOutputStream rest = new ZipOutputStream(Files.newOutputStream(classes))) {
            for (ZipEntry entry : Collections.list(whole.entries())) {
                if (!entry.getName().startsWith(LIBRARY)) {
                    rest.putNextEntry(new ZipEntry(entry.getName()));
                    whole.getInputStream(entry).transferTo(rest);
                } else if (library.endsWith(entry.getName())) {
                    Files.copy(whole.getInputStream(entry), library);
                }
            }
        }
        for (Path file : List.of(library, classes)) {
            try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
                written.force(true);
            }
        }
        System.load(library.toString());
    }

    private static String platform() {
        String system = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        String processor = System.getProperty("os.arch", "");
        return (OperatingSystem.IS_MAC ? "macos" : OperatingSystem.IS_WINDOWS ? "windows" : system) + "_"
                + processor.replace("x86_64", "amd64").replace("aarch64", "arm64");
    }
}
