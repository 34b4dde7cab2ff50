package io.akkord.array.internal.store;

import io.akkord.array.Block;
import io.akkord.array.Region;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * Many small chunks in one large one, with an index of where each begins and how long it is: Zarr's sharding.
 *
 * @param grid how the shard is cut
 * @param inside coding of the small chunks
 * @param index what the index went through
 * @param isFirst whether the index stands before the chunks
 * @param fill what stands where a chunk is missing
 */
record Shards(ChunkGrid grid, ChunkCoding inside, List<ByteCodec> index, boolean isFirst, FillValue fill)
        implements ChunkCoding {

    private static final int ENTRY = 16;
    private static final int CHECKSUM = 4;
    private static final long MISSING = -1;

    @Override
    public Block read(StoredBytes stored, Region part) throws IOException {
        int[] counts = new int[grid.chunk().length];
        int all = 1;
        for (int axis = 0; axis < counts.length; axis++) {
            counts[axis] = Math.toIntExact(part.whole()[axis] / grid.chunk()[axis]);
            all = Math.multiplyExact(all, counts[axis]);
        }
        ByteBuffer entries = entries(stored, all);
        return grid.read(part, (place, inner) -> {
            int number = 0;
            for (int axis = 0; axis < counts.length; axis++) {
                number = number * counts[axis] + place[axis];
            }
            long from = entries.getLong(ENTRY * number);
            int length = (int) entries.getLong(ENTRY * number + ENTRY / 2);
            return from == MISSING
                    ? fill.everywhere(inner.shape())
                    : inside.read(StoredBytes.of(stored.range(from, length)), inner);
        });
    }

    private ByteBuffer entries(StoredBytes stored, int count) throws IOException {
        int length = Math.addExact(Math.multiplyExact(ENTRY, count), CHECKSUM * index.size());
        byte[] bytes = stored.range(isFirst ? 0 : stored.length() - length, length);
        for (int i = index.size() - 1; i >= 0; i--) {
            bytes = index.get(i).undo(bytes);
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public int[] unit(int... chunk) {
        return grid.chunk();
    }
}
