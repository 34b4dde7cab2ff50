package io.akkord.execution.sweep;

import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.loop.LoopProcess;
import java.util.Optional;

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

    /** Returns why the check cannot judge this run, if a task has changed or could have changed a copy of the world. */
    Optional<String> copyProblem();

    @Override
    void close();
}
