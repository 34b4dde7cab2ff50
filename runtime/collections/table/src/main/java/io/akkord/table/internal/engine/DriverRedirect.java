package io.akkord.table.internal.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.akkord.api.internal.os.OperatingSystem;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.duckdb.DuckDBConnection;

/**
 * Makes DuckDB's driver load its library from a directory of our choice, for which it has no setting. The driver calls {@code
 * System.loadLibrary("duckdb_java")} if its jar has no library. Three constants of that class are therefore replaced before it is
 * loaded, so that it finds none in the jar and calls {@code System.load} with our path.
 */
final class DriverRedirect {

    private static final String PREFIX = "libduckdb_java.so_";

    private DriverRedirect() {}

    /** Returns false if the launcher has already unpacked the library, or if there is none for this platform. */
    static boolean isBundled() {
        return DuckDBConnection.class.getResource(resource()) != null;
    }

    private static String resource() {
        String system = OperatingSystem.IS_WINDOWS ? "windows" : OperatingSystem.IS_MAC ? "macos" : "linux";
        String processor = System.getProperty("os.arch", "");
        return "/" + PREFIX + system + "_"
                + processor.replace("x86_64", "amd64").replace("aarch64", "arm64");
    }

    /** Does nothing if the driver has loaded its class already, or is of a version that works differently. */
    static void unpackInto(Path directory) throws IOException, IllegalAccessException {
        String original;
        try (InputStream in = open("DuckDBNative.class")) {
            original = new String(in.readAllBytes(), ISO_8859_1);
        }
        Path library = directory.resolve("duckdb.library");
        String[][] replacements = {
            {PREFIX, "unpacked-"}, {"loadLibrary", "load"}, {"duckdb_java", library.toString()},
        };
        String changed = original;
        for (String[] pair : replacements) {
            if (!original.contains(constant(pair[0]))) {
                return;
            }
            changed = changed.replace(constant(pair[0]), constant(pair[1]));
        }
        try (InputStream in = open(resource())) {
            Files.copy(in, library);
        }
        try {
            MethodHandles.privateLookupIn(DuckDBConnection.class, MethodHandles.lookup())
                    .defineClass(changed.getBytes(ISO_8859_1));
        } catch (LinkageError alreadyLoaded) {
            Files.delete(library);
        }
    }

    private static InputStream open(String resource) {
        return Objects.requireNonNull(DuckDBConnection.class.getResourceAsStream(resource), resource);
    }

    /** Returns the bytes of a {@code CONSTANT_Utf8} entry of a class file, one in each character. */
    private static String constant(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(1);
        new DataOutputStream(bytes).writeUTF(text);
        return bytes.toString(ISO_8859_1);
    }
}
