package io.akkord.array.internal.store;

import io.akkord.array.DType;

/** What an {@code .npy} file holds. */
public record NpyShape(DType type, long[] shape) {

    /** Reads the header of a file, by its path or URL. */
    public static NpyShape of(String path) {
        NpyHeader header = Npy.header(ArrayFile.of(path));
        return new NpyShape(header.code().type(), header.shape());
    }
}
