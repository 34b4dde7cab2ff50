package io.akkord.table.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * DuckDB's driver unpacks its library, 70 MB, to a new temporary file in each process, and deletes that only at an orderly end. Linux
 * says which file it is, and lets it be deleted while it is loaded: so a killed worker leaves none.
 */
final class NativeLibrary {
    private static final Pattern UNPACKED = Pattern.compile("/.*libduckdb_java\\d+\\.so$", Pattern.MULTILINE);

    private static boolean loaded;

    private NativeLibrary() {}

    static synchronized void load() throws SQLException {
        if (loaded) {
            return;
        }
        // An interrupt would end the unpacking, and a class that has failed to load does so for good.
        try {
            CompletableFuture.runAsync(NativeLibrary::unpack, work -> new Thread(work, "akkord-engine-load").start())
                    .join();
        } catch (CompletionException e) {
            throw new SQLException(
                    "DuckDB cannot be loaded on " + System.getProperty("os.name") + " " + System.getProperty("os.arch")
                            + "; workers need org.duckdb:duckdb_jdbc, and a java.io.tmpdir where programs may be written and run",
                    e.getCause());
        }
        loaded = true;
    }

    private static void unpack() {
        try {
            Class.forName("org.duckdb.DuckDBNative");
            Matcher mapped = UNPACKED.matcher(Files.readString(Path.of("/proc/self/maps")));
            if (mapped.find()) {
                Files.delete(Path.of(mapped.group()));
            }
        } catch (ClassNotFoundException e) {
            throw new CompletionException(e);
        } catch (IOException notLinux) {
            // It is left to the driver.
        }
    }
}
