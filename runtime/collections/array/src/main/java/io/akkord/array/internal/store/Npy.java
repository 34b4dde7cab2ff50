package io.akkord.array.internal.store;

import io.akkord.array.Block;
import io.akkord.array.Region;
import io.akkord.array.Shapes;
import io.akkord.array.internal.kernel.Rearrangement;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;

/** NumPy's files as blocks: operations of tasks, and what a program reads at once. */
public final class Npy {

    private Npy() {}

    /** The header of a file. */
    public static NpyHeader header(ArrayFile file) {
        try (StoredBytes bytes = file.open()) {
            return header(file, bytes);
        } catch (IOException e) {
            throw file.failed("read", e);
        }
    }

    private static NpyHeader header(ArrayFile file, StoredBytes bytes) throws IOException {
        NpyHeader header = NpyHeader.read(bytes, file.toString());
        long wanted =
                header.length() + Shapes.size(header.shape()) * header.code().width();
        if (bytes.length() < wanted) {
            throw new IllegalArgumentException(file + " has " + bytes.length() + " bytes, but an array of shape "
                    + Shapes.text(header.shape()) + " needs " + wanted + "; it is truncated");
        }
        return header;
    }

    /** Reads a part of a file's array. */
    public static Block readPart(StoredPart part) {
        ArrayFile file = ArrayFile.of(part.path());
        try (StoredBytes bytes = file.open()) {
            NpyHeader header = header(file, bytes);
            part.check(header.code().type(), header.shape());
            return read(file.toString(), bytes, header, part.region());
        } catch (IOException e) {
            throw file.failed("read", e);
        }
    }

    private static Block read(String name, StoredBytes file, NpyHeader header, Region region) throws IOException {
        int[] order = new int[region.shape().length];
        Arrays.setAll(order, axis -> header.columns() ? order.length - 1 - axis : axis);
        Block block = Block.zeros(header.code().type(), permuted(region.shape(), order));
        try {
            new RegionReader(file, header, order, region, block).read();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + " cannot be read: " + e.getMessage(), e);
        }
        return header.columns() ? Rearrangement.transpose(order, block) : block;
    }

    private static int[] permuted(int[] shape, int[] order) {
        int[] permuted = new int[shape.length];
        Arrays.setAll(permuted, axis -> shape[order[axis]]);
        return permuted;
    }

    /** A whole file. */
    public static Block read(Path path) {
        NpyHeader header = header(ArrayFile.of(path));
        return readPart(new StoredPart(ArrayFile.of(path).url(), header.code().type(), all(header)));
    }

    /** A file in memory. */
    public static Block parse(byte[] bytes, String name) throws IOException {
        StoredBytes file = StoredBytes.of(bytes);
        NpyHeader header = NpyHeader.read(file, name);
        int length = bytes.length - header.length();
        if (length < Shapes.size(header.shape()) * header.code().width()) {
            throw new IOException(name + " is truncated: it has " + length + " bytes of elements");
        }
        return read(name, file, header, all(header));
    }

    private static Region all(NpyHeader header) {
        int[] shape = Arrays.stream(header.shape()).mapToInt(Math::toIntExact).toArray();
        return new Region(new long[shape.length], shape, header.shape());
    }

    /** The size of the file of a block. */
    static long length(Block block) {
        ElementCode code = ElementCode.of(block.dtype());
        return NpyHeader.bytes(code, block.shape()).length + (long) block.size() * code.width();
    }

    /** The bytes of the file of a block. */
    public static Storage.Content content(Block block) {
        ElementCode code = ElementCode.of(block.dtype());
        return file -> {
            file.write(NpyHeader.bytes(code, block.shape()));
            for (int at = 0; at < block.size(); at += RegionReader.PIECE) {
                int count = Math.min(RegionReader.PIECE, block.size() - at);
                file.write(code.write(block.data(), at, count).array());
            }
        };
    }
}
