package io.akkord.table.internal.engine;

import io.akkord.api.internal.os.NativeCode;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.api.internal.scratch.LibraryFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Loads DuckDB's native library. Its driver unpacks these 70 MB to a new temporary file in each process, and deletes that only at an
 * orderly end, or on Windows never. On Linux the file is therefore deleted once it is loaded. On other systems, and where the
 * temporary directory forbids programs, the library goes into the {@link LibraryFolder}.
 */
final class NativeLibrary {

    private static boolean loaded;

    private NativeLibrary() {}

    /** @param scratch is tried if the temporary directory is of no use */
    static synchronized void load(Path scratch) throws SQLException {
        if (loaded) {
            return;
        }
        // An interrupt would end the unpacking, and a class that has failed to load does so for good.
        try {
            CompletableFuture.runAsync(() -> unpack(scratch), work -> new Thread(work, "akkord-engine-load").start())
                    .join();
        } catch (CompletionException e) {
            throw new SQLException(
                    "DuckDB cannot be loaded on " + System.getProperty("os.name") + " " + System.getProperty("os.arch")
                            + "; workers need org.duckdb:duckdb_jdbc, and a java.io.tmpdir or akkord.directory where"
                            + " programs may be written and run",
                    e.getCause());
        }
        loaded = true;
    }

    private static void unpack(Path scratch) {
        try {
            if (DriverRedirect.isBundled()) {
                choosePlace(scratch);
            }
            Class.forName("org.duckdb.DuckDBNative");
        } catch (IOException | ReflectiveOperationException e) {
            throw new CompletionException(e);
        }
        NativeCode.deleteUnpacked("libduckdb_java\\d+\\.so");
    }

    private static void choosePlace(Path scratch) throws IOException, IllegalAccessException {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir", ""));
        if (!OperatingSystem.IS_WINDOWS && !OperatingSystem.IS_MAC && NativeCode.canLoadFrom(temporary)) {
            return;
        }
        DriverRedirect.unpackInto(LibraryFolder.get(scratch));
    }
}
