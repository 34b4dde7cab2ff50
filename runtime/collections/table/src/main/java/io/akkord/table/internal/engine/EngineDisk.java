package io.akkord.table.internal.engine;

import io.akkord.api.internal.memory.DiskReserve;
import java.io.File;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;
import org.duckdb.DuckDBConnection;

/** Measures what an engine spills, and keeps that out of the disk's reserve. DuckDB then fails the statement that needs more. */
final class EngineDisk {

    private final DuckDBConnection engine;
    private final Path temporary;
    private final DiskReserve reserve;
    private long onDisk;
    private long limit = -1;

    EngineDisk(DuckDBConnection engine, Path temporary, DiskReserve reserve) {
        this.engine = engine;
        this.temporary = temporary;
        this.reserve = reserve;
    }

    /** Returns the size of a file, or of all files below a folder. */
    static long sizeOf(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(EngineDisk::sizeOf).sum();
    }

    /** Looks at the temporary files, and says by how many bytes they have grown since the last look. */
    synchronized long newlySpilled() {
        long before = onDisk;
        onDisk = sizeOf(temporary.toFile());
        return Math.max(0, onDisk - before);
    }

    /** Follows the free space, which others change too. The limit is a little low, so that it need not be set at each call. */
    synchronized void adjustLimit() {
        long room = reserve.room(onDisk);
        long wanted = onDisk + Math.max(0, room);
        if (room != Long.MAX_VALUE && (limit > wanted || limit < wanted - wanted / 16)) {
            long lower = Math.max(onDisk, wanted - wanted / 32);
            try (Connection connection = engine.duplicate();
                    Statement statement = connection.createStatement()) {
                statement.execute("SET GLOBAL max_temp_directory_size = '" + lower + "B'");
                limit = lower;
            } catch (SQLException _) {
                // It has spilled more since the last look, or has ended. The next call follows within a moment.
            }
        }
    }
}
