package io.akkord.table.internal.source;

import io.akkord.api.Task;
import java.io.IOException;
import java.sql.SQLException;

/** A source of files, which one task lists. */
public interface FileSource extends TableSource {

    /** Does the work of {@link #list} in the calling thread. */
    Listing listNow(long partitionBytes) throws IOException, SQLException;

    @Override
    default Task<Listing> list(long partitionBytes) {
        return Task.call(FileSource::listFiles, this, partitionBytes);
    }

    static Listing listFiles(FileSource source, long partitionBytes) throws IOException, SQLException {
        return source.listNow(partitionBytes);
    }
}
