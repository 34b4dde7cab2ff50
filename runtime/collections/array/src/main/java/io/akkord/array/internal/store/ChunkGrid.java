package io.akkord.array.internal.store;

import io.akkord.array.Block;
import io.akkord.array.Region;
import io.akkord.array.Shapes;
import io.akkord.array.internal.kernel.Rearrangement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An array that is cut into chunks of one shape, the last ones along an axis too.
 *
 * @param chunk lengths of a chunk
 */
public record ChunkGrid(int[] chunk) {

    /** Reads part of a chunk, which is known by its place along each axis. */
    interface Reader {
        Block read(int[] place, Region part) throws IOException;
    }

    /** A region of the array, put together from parts of its chunks. */
    Block read(Region region, Reader reader) throws IOException {
        int rank = chunk.length;
        int[] first = new int[rank];
        int[] count = new int[rank];
        for (int axis = 0; axis < rank; axis++) {
            first[axis] = Math.toIntExact(region.from()[axis] / chunk[axis]);
            long last = (region.from()[axis] + region.shape()[axis] - 1) / chunk[axis];
            count[axis] = Math.toIntExact(last - first[axis] + 1);
        }
        List<Block> pieces = new ArrayList<>();
        List<int[]> at = new ArrayList<>();
        for (int i = 0; i < Shapes.size(count); i++) {
            int[] place = place(i, count);
            Arrays.setAll(place, axis -> place[axis] + first[axis]);
            pieces.add(reader.read(place, part(region, place)));
            int[] start = new int[rank];
            Arrays.setAll(start, axis -> (int) Math.max(0, (long) place[axis] * chunk[axis] - region.from()[axis]));
            at.add(start);
        }
        return pieces.size() == 1
                ? pieces.getFirst()
                : Rearrangement.assemble(new Rearrangement.Assembly(region.shape(), at), pieces);
    }

    private static int[] place(int number, int... count) {
        int[] place = new int[count.length];
        int rest = number;
        for (int axis = count.length - 1; axis >= 0; axis--) {
            place[axis] = rest % count[axis];
            rest /= count[axis];
        }
        return place;
    }

    /** What of a chunk belongs to a region. */
    private Region part(Region region, int... place) {
        long[] from = new long[chunk.length];
        int[] shape = new int[chunk.length];
        for (int axis = 0; axis < chunk.length; axis++) {
            long start = (long) place[axis] * chunk[axis];
            from[axis] = Math.max(0, region.from()[axis] - start);
            long end = Math.min(chunk[axis], region.from()[axis] + region.shape()[axis] - start);
            shape[axis] = (int) (end - from[axis]);
        }
        return new Region(from, shape, Shapes.toLongs(chunk));
    }
}
