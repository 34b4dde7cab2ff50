package io.akkord.stream.internal;

import io.akkord.storage.Storage;
import java.io.IOException;

/** A sink that writes into a folder, which the sources of its own stream then leave out. */
public interface FileSink extends AppendingSink {
    String folder();

    @Override
    default boolean keepsRecords() throws IOException {
        return !Storage.guarded().files(folder(), Integer.MAX_VALUE).isEmpty();
    }
}
