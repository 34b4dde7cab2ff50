package io.akkord.persistence.leveldb.file;

/**
 * A position in a file of a LevelDB directory.
 *
 * @param file name of the file
 * @param offset bytes from its beginning, of the block or record; 0 if the whole file is meant
 */
public record FilePosition(String file, long offset) {

    @Override
    public String toString() {
        return file + " at " + offset;
    }
}
