package io.akkord.actors.node;

import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says that operations spill: the first time, and whenever it has become twice as much. */
public final class SpillLog implements LongConsumer {
    private static final Logger log = LoggerFactory.getLogger(SpillLog.class);

    private final long workingMemory;
    private long told;

    public SpillLog(long workingMemory) {
        this.workingMemory = workingMemory;
    }

    @Override
    public synchronized void accept(long bytes) {
        if (bytes >= 2 * told) {
            told = bytes;
            log.warn(
                    "tasks have spilled {} MiB to disk so far; with more than {} MiB of akkord.worker.working-memory they run faster",
                    Math.max(1, bytes >> 20),
                    workingMemory >> 20);
        }
    }
}
