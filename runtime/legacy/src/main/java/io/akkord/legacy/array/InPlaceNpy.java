package io.akkord.legacy.array;

import io.akkord.array.Block;
import io.akkord.array.Region;
import io.akkord.array.internal.store.ArrayFile;
import io.akkord.array.internal.store.Npy;
import io.akkord.array.internal.store.StoredPart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Operations on NumPy's files, which write them in their places without a commit. */
public final class InPlaceNpy {

    private InPlaceNpy() {}

    /** Part of a file's array; the file must be there on every worker. */
    public static Block readRegion(String path, Region region) {
        return Npy.readPart(
                new StoredPart(path, Npy.header(ArrayFile.of(path)).code().type(), region));
    }

    /** Writes the last file of a stack, {@code NUMBER.npy}, and deletes those behind it. */
    public static String writeLast(String path, Block block) {
        write(path, block);
        Path last = Path.of(path).toAbsolutePath();
        String name = last.getFileName().toString();
        try {
            deleteBehind(ArrayFile.of(last.resolveSibling("")), Integer.parseInt(name.substring(0, name.indexOf('.'))));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete what an earlier stack has left behind " + path, e);
        }
        return path;
    }

    /** Writes a file, by its path or URL, whole or not at all. */
    public static String write(String path, Block block) {
        ArrayFile.of(path).write(Npy.content(block));
        return path;
    }

    /** Deletes the files behind this one, from the end, so that what is broken off can be done again. */
    private static void deleteBehind(ArrayFile directory, int last) throws IOException {
        int end = last + 1;
        while (directory.resolve(end + ".npy").exists()) {
            end++;
        }
        while (--end > last) {
            directory.resolve(end + ".npy").delete();
        }
    }
}
