package io.akkord.execution.sweep;

import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.loop.LoopProcess;

/** The user's code for one run, bound to a fresh fake of the outside world. */
public interface Subject extends AutoCloseable {
    enum Part {
        PROGRAM,
        NEXT_VERSION,
        READER,
        CHECK
    }

    /** Runs a part with a session of its own in the given process. */
    void run(Part part, InlineCluster cluster, LoopProcess process) throws Exception;

    /** All processes have died, and with them the objects that the program has registered. */
    void forgetInstances();

    @Override
    void close();
}
