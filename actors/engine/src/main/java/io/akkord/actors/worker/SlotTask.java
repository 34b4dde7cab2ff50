package io.akkord.actors.worker;

import io.akkord.api.internal.memory.RunningTask;

/** Describes the present task of a run to the code that it calls. */
final class SlotTask extends RunningTask {
    private final BodyRun run;

    SlotTask(BodyRun run) {
        this.run = run;
    }

    @Override
    public int slots() {
        return run.row().options().slots();
    }

    @Override
    public long bytesOfGraph() {
        return run.execution().results().bytesOf(run.row().graphId());
    }

    @Override
    public boolean mayBeDisplaced() {
        return run.row().mayBeDisplaced();
    }
}
