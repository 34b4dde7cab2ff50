package io.akkord.actors.worker;

import io.akkord.core.message.Completions;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.result.ResultSnapshot;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.value.ValueCodec;
import java.util.zip.CRC32C;

/**
 * Stands for the slots of a worker that runs nothing: what is ready is acknowledged with the result null. What is left of
 * a graph's time is the runtime's own: "zero-worker mode" after Böhm and Beránek. Under the host's lock.
 */
final class EmptySlots {

    /** Between two looks into the mailbox. */
    private static final int MOST_AT_ONCE = 4096;

    private static final ResultSnapshot NULL = ResultSnapshot.shared(null);

    private final ResultStore results;
    private final byte[] nothing;
    private final int digest;

    EmptySlots(ResultStore results, ValueCodec codec) {
        this.results = results;
        this.nothing = codec.encode(null);
        CRC32C crc = new CRC32C();
        crc.update(nothing);
        this.digest = (int) crc.getValue();
    }

    /** Ends what is ready, and what becomes ready by it; false if some of it has to wait for the next time. */
    boolean end(WorkerCore core) {
        Outcome outcome = new Outcome(
                System.currentTimeMillis() * 1000, 0, 0, nothing.length, digest, Completions.INLINE, nothing);
        for (int ended = 0; ended < MOST_AT_ONCE; ended++) {
            TaskRow row = core.take();
            if (row == null) {
                return true;
            }
            results.put(row.graphId(), row.task(), NULL, nothing.length);
            core.succeeded(row, outcome);
        }
        return false;
    }
}
