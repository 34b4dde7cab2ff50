package io.akkord.array.internal.store;

import io.akkord.array.DType;
import java.util.Optional;

/** What an {@code .npy} file holds. */
public record NpyShape(DType type, long[] shape, Optional<String> version) {

    /** Reads the header of a file, by its path or URL. */
    public static NpyShape of(String path) {
        ArrayFile file = ArrayFile.of(path);
        NpyHeader header = Npy.header(file);
        return new NpyShape(header.code().type(), header.shape(), Optional.of(file.version()));
    }
}
