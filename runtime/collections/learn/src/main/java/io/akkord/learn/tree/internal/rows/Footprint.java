package io.akkord.learn.tree.internal.rows;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.DatasetShards;
import java.util.Optional;

/**
 * Estimates the memory of a training, and so into how many shards its rows must be divided.
 *
 * @param sampleRows so many rows are held as a sample, which is freed before the training
 */
public record Footprint(long rows, double rowBytes, int sampleRows, double sampleRowBytes) {

    private static final System.Logger LOG = System.getLogger(Footprint.class.getName());

    /** No worker is asked about so little. */
    private static final long SMALL_BYTES = 16 << 20;

    /** Keeps the rows of a shard, times 8 bytes, within one array or buffer. */
    private static final int MOST_ROWS = 250_000_000;

    /** Returns how many numbers are stored for a row, on average. */
    public static double storedPerRow(Dataset data) {
        return data.isSparse()
                ? (double) data.bytes() / data.count() / (Double.BYTES + Integer.BYTES)
                : data.layout().width();
    }

    public long bytes(int shards) {
        long ofShard = DatasetShards.needed(rows, shards);
        return (long) Math.max(ofShard * rowBytes, Math.min(ofShard, sampleRows) * sampleRowBytes);
    }

    /**
     * Returns the number of shards. It is recorded, so that it stays the same whichever worker continues the training.
     *
     * @param shardBytes the learner's setting; without it, the rows must fit into a worker's memory
     * @param parts how many trees or rounds there are, each of which sees one shard
     */
    public Task<Integer> shards(Dataset data, Optional<Long> shardBytes, int parts, String partsName) {
        int asked = shardBytes
                .map(bytes -> (int) Math.min(data.count(), DatasetShards.needed(data.bytes(), bytes)))
                .orElse(1);
        shardBytes.ifPresent(bytes -> DatasetShards.requireParts(asked, bytes, parts, partsName));
        if (asked == 1 && bytes(1) <= SMALL_BYTES) {
            return Task.literal(1);
        }
        return Task.call(
                        shardBytes.isPresent() ? Footprint::chooseShards : Footprint::requireOneShard,
                        this,
                        asked,
                        parts,
                        partsName)
                .impure();
    }

    public int requireOneShard(int asked, int parts, String partsName) {
        int shards = fewestShards(asked, parts, partsName);
        if (shards > 1) {
            throw new LearnException(shortage()
                    + "; give the workers more memory, use a sample, or call withShardBytes to grow each tree on one of at least "
                    + shards + " shards, which may cost accuracy");
        }
        return shards;
    }

    public int chooseShards(int asked, int parts, String partsName) {
        int shards = fewestShards(asked, parts, partsName);
        if (shards > asked) {
            LOG.log(System.Logger.Level.INFO, "the training uses " + shards + " shards, because " + shortage());
        }
        return shards;
    }

    private int fewestShards(int asked, int parts, String partsName) {
        int shards = (int) Math.max(asked, DatasetShards.needed(rows, MOST_ROWS));
        while (shards <= parts && bytes(shards) > WorkerEnvironment.current().workingMemory()) {
            shards++;
        }
        if (shards > Math.min(parts, rows)) {
            throw new LearnException(shortage() + ", so " + parts + " " + partsName
                    + " cannot see all rows; give the workers more memory, or use more " + partsName + " or a sample");
        }
        return shards;
    }

    private String shortage() {
        return rows > MOST_ROWS
                ? "a tree takes at most " + MOST_ROWS + " of the " + rows + " rows"
                : "all " + rows + " rows need about " + (bytes(1) >> 20) + " MiB, and akkord.worker.working-memory is "
                        + (WorkerEnvironment.current().workingMemory() >> 20) + " MiB";
    }
}
