package io.akkord.storage.internal.store;

import java.io.IOException;
import java.nio.file.FileSystemException;

/** A file or a folder as a store saw it. */
public record Entry(Location location, boolean isFolder, long size, String version) {
    /** In the version of a displaced entry, this precedes the URL at which it lies. No store has it in a version. */
    private static final String DISPLACED_TO = "\n";

    public static Entry file(Location location, long size, String version) {
        return new Entry(location, false, size, version);
    }

    public static Entry folder(Location location) {
        return new Entry(location, true, 0, "");
    }

    /** Returns this entry under the name that it had before a commit moved it away. */
    public Entry standingFor(Location name) {
        return name.equals(location) ? this : new Entry(name, isFolder, size, version + DISPLACED_TO + location.url());
    }

    public boolean isDisplaced() {
        return version.contains(DISPLACED_TO);
    }

    /** Undoes {@link #standingFor}. */
    public Entry actual() {
        String[] halves = version.split(DISPLACED_TO, 2);
        return isDisplaced() ? new Entry(Location.of(halves[1]), isFolder, size, halves[0]) : this;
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
