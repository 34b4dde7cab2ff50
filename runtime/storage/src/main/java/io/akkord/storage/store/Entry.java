package io.akkord.storage.store;

import java.io.IOException;
import java.nio.file.FileSystemException;

/** A file or a folder as a store saw it. */
public record Entry(Location location, boolean isFolder, long size, String version) {
    public static Entry file(Location location, long size, String version) {
        return new Entry(location, false, size, version);
    }

    public static Entry folder(Location location) {
        return new Entry(location, true, 0, "");
    }

    /** What to throw when the file is found in another version. */
    public IOException changed() {
        return new Changed(this);
    }

    /** A file is no longer as it was seen. */
    public static final class Changed extends FileSystemException {
        private Changed(Entry file) {
            super(
                    file.location.toString(),
                    null,
                    "was changed or deleted after it had been listed with " + file.size
                            + " bytes; run the computation again when the file is no longer being written");
        }
    }
}
