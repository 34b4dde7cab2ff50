package io.akkord.array;

import io.akkord.array.internal.store.ArrayFile;
import io.akkord.array.internal.store.Npy;

final class NpyFile {

    private NpyFile() {}

    /** Writes a block as one file, and returns its path. */
    static String write(String path, Block block) {
        ArrayFile.of(path).write(Npy.content(block));
        return path;
    }
}
