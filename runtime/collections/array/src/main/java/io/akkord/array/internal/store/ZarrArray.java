package io.akkord.array.internal.store;

import io.akkord.array.Block;
import io.akkord.array.Chunks;
import io.akkord.array.Region;
import io.akkord.array.Shapes;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A stored Zarr array, as its metadata describes it. */
public record ZarrArray(
        ElementCode code, long[] shape, ChunkGrid grid, ChunkNames names, ChunkCoding coding, FillValue fill) {

    public ZarrArray {
        for (int length : grid.chunk()) {
            if (length <= 0 || shape.length != grid.chunk().length) {
                throw new IllegalArgumentException("an array of shape " + Shapes.text(shape)
                        + " cannot have chunks of shape " + Shapes.text(grid.chunk()));
            }
        }
        long read = Shapes.size(coding.unit(grid.chunk()))
                * Math.max(code.width(), code.type().bytes());
        if (read > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("its chunks of shape " + Shapes.text(grid.chunk()) + " have " + read
                    + " bytes, but must be smaller than 2 GiB; save the array with smaller chunks");
        }
    }

    /** Reads the metadata in a directory. */
    static ZarrArray open(ArrayFile directory) {
        ZarrArray second = read(directory.resolve(".zarray"), ZarrVersion2::parse);
        ZarrArray third = read(directory.resolve("zarr.json"), ZarrVersion3::parse);
        if (second != null && third != null && !second.hasSameChunks(third)) {
            throw new IllegalArgumentException(directory
                    + " has two arrays, one of Zarr version 2 and one of version 3, and nothing says which is meant;"
                    + " delete zarr.json to have the one of version 2, or .zarray to have the one of version 3");
        }
        ZarrArray array = third != null ? third : second;
        if (array == null) {
            throw new IllegalArgumentException(
                    directory + " is not a Zarr array: it has neither .zarray nor zarr.json, or is still being saved");
        }
        return array;
    }

    private static @Nullable ZarrArray read(ArrayFile file, Function<Map<String, @Nullable Object>, ZarrArray> parser) {
        try {
            return parser.apply(ZarrJson.object(file.text()));
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            throw file.failed("read", e);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new IllegalArgumentException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private boolean hasSameChunks(ZarrArray other) {
        return code.type() == other.code.type()
                && Arrays.equals(shape, other.shape)
                && Arrays.equals(grid.chunk(), other.grid.chunk())
                && names.equals(other.names);
    }

    /** A region, from the files of this array's directory. */
    public Block read(ArrayFile directory, Region region) {
        if (Shapes.size(region.shape()) == 0) {
            return Block.zeros(code.type(), region.shape());
        }
        try {
            return grid.read(region, (place, part) -> read(directory, place, part));
        } catch (IOException e) {
            throw directory.failed("read", e);
        }
    }

    private Block read(ArrayFile directory, int[] place, Region part) throws IOException {
        ArrayFile file = directory.resolve(names.of(place));
        try {
            return readChunk(file, part);
        } catch (NoSuchFileException e) {
            // A commit removes the metadata before it moves a chunk aside, and writes it again last.
            if (!Zarr.exists(directory) || file.exists()) {
                throw new IllegalStateException(
                        directory + " was replaced or deleted while it was read; open it again", e);
            }
        }
        ArrayFile twin = directory.resolve(names.withOtherSeparator().of(place));
        if (twin.equals(file) || !twin.exists()) {
            return fill.everywhere(part.shape());
        }
        // Before zarr-python 2.8, the metadata of a nested store did not name its separator.
        if (names.equals(new ChunkNames("", "."))) {
            return readChunk(twin, part);
        }
        throw new IllegalStateException(directory + " has the chunk " + twin + ", but its metadata has the separator \""
                + names.separator() + "\"; correct the metadata");
    }

    private Block readChunk(ArrayFile file, Region part) throws IOException {
        try (StoredBytes bytes = file.open()) {
            return coding.read(bytes, part);
        } catch (NoSuchFileException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** Lengths in which it is best read: a chunk, or of a large one with smaller ones inside several of these. */
    int[] part() {
        int[] part = grid.chunk().clone();
        int[] unit = coding.unit(part);
        int axis = 0;
        while (axis < part.length && Shapes.size(part) * code.type().bytes() > Chunks.AUTO_BYTES) {
            int units = part[axis] / unit[axis];
            if (units > 1) {
                part[axis] = (units + 1) / 2 * unit[axis];
            } else {
                axis++;
            }
        }
        return part;
    }
}
