package io.akkord.array.internal.store;

import io.akkord.array.Block;
import io.akkord.array.Region;
import io.akkord.array.Shapes;
import io.akkord.array.internal.kernel.Rearrangement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** How Zarr makes bytes of a chunk: reads part of one. Codings that change something have the next one inside. */
public interface ChunkCoding {

    /** Part of a chunk; its whole is the chunk. */
    Block read(StoredBytes stored, Region part) throws IOException;

    /** Lengths of what can be read by itself of a chunk of this shape. */
    default int[] unit(int... chunk) {
        return chunk;
    }

    /** The elements one after the other, the last axis fastest. */
    record Elements(ElementCode code) implements ChunkCoding {

        @Override
        public Block read(StoredBytes stored, Region part) throws IOException {
            int[] chunk = Arrays.stream(part.whole()).mapToInt(Math::toIntExact).toArray();
            Block block = Block.zeros(code.type(), chunk);
            byte[] bytes = stored.all();
            if (bytes.length != (long) block.size() * code.width()) {
                throw new IOException("it has " + bytes.length + " bytes of elements, but a chunk of shape "
                        + Shapes.text(part.whole()) + " needs " + (long) block.size() * code.width());
            }
            code.read(ByteBuffer.wrap(bytes), block.data(), 0, block.size());
            int[] from = Arrays.stream(part.from()).mapToInt(Math::toIntExact).toArray();
            int[] step = new int[from.length];
            Arrays.fill(step, 1);
            return Rearrangement.cut(new Rearrangement.Cut(from, part.shape(), step), block);
        }
    }

    /** Compressed, or otherwise changed, by these codecs in turn. */
    record Packed(List<ByteCodec> codecs, ChunkCoding inside) implements ChunkCoding {

        @Override
        public Block read(StoredBytes stored, Region part) throws IOException {
            byte[] bytes = stored.all();
            for (int i = codecs.size() - 1; i >= 0; i--) {
                bytes = codecs.get(i).undo(bytes);
            }
            return inside.read(StoredBytes.of(bytes), part);
        }
    }

    /** With the axes in another order: axis i is axis {@code order[i]} of the chunk. */
    record Transposed(int[] order, ChunkCoding inside) implements ChunkCoding {

        /** With the first axis fastest. */
        static Transposed reversed(int rank, ChunkCoding inside) {
            int[] order = new int[rank];
            Arrays.setAll(order, axis -> rank - 1 - axis);
            return new Transposed(order, inside);
        }

        @Override
        public Block read(StoredBytes stored, Region part) throws IOException {
            long[] from = new long[order.length];
            long[] whole = new long[order.length];
            int[] shape = new int[order.length];
            int[] back = new int[order.length];
            for (int axis = 0; axis < order.length; axis++) {
                from[axis] = part.from()[order[axis]];
                whole[axis] = part.whole()[order[axis]];
                shape[axis] = part.shape()[order[axis]];
                back[order[axis]] = axis;
            }
            return Rearrangement.transpose(back, inside.read(stored, new Region(from, shape, whole)));
        }

        @Override
        public int[] unit(int... chunk) {
            int[] turned = new int[order.length];
            Arrays.setAll(turned, axis -> chunk[order[axis]]);
            int[] inner = inside.unit(turned);
            int[] unit = new int[order.length];
            for (int axis = 0; axis < order.length; axis++) {
                unit[order[axis]] = inner[axis];
            }
            return unit;
        }
    }
}
