package io.akkord.persistence.leveldb.file;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/**
 * What a manifest says of a table.
 *
 * @param size the length of its file in bytes
 */
public record Table(int level, long number, long size, KeyVersion smallest, KeyVersion largest) {

    /** The library iq80 leveldb, which earlier releases used on ARM, overstates a compacted table by so many bytes. */
    private static final int OVERSTATED = 4;

    public String fileName() {
        return FileNames.table(number);
    }

    public Table atLevel(int other) {
        return new Table(other, number, size, smallest, largest);
    }

    /** Whether it may have a key in this range, which includes both ends. */
    public boolean overlaps(byte[] first, byte[] last) {
        return smallest.compareKeyTo(last) <= 0 && largest.compareKeyTo(first) >= 0;
    }

    /** With the true size, if that was overstated. A table that has lost its last bytes does not end with a footer. */
    Table corrected(Path directory) throws IOException {
        File file = directory.resolve(fileName()).toFile();
        long length = size - OVERSTATED;
        if (length < Footer.SIZE || file.length() != length) {
            return this;
        }
        byte[] footer = new byte[Footer.SIZE];
        try (RandomAccessFile in = new RandomAccessFile(file, "r")) {
            in.seek(length - Footer.SIZE);
            in.readFully(footer);
        }
        return Footer.index(footer).isPresent() ? new Table(level, number, length, smallest, largest) : this;
    }
}
