package io.akkord.core.supervisor;

import io.akkord.api.GraphOptions;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A life of a graph's supervisor that has no consequences. It decides as after a deploy, but on a private copy of the state, and it
 * dispatches nothing by itself. Its caller plays the only worker. Its clock stands still. One thread at a time.
 */
public final class DryRun {

    private static final String NAME = "replay check";
    private static final WorkerInfo WORKER = new WorkerInfo(NAME, 1, 1, NAME, Set.of(), 1, Map.of(), 0, "", "", 0);

    private final GraphState state;
    private final GraphScheduler scheduler;
    private final long wallMillis;
    private final int worker;
    private String warning = "";

    /** @param state of an unfinished graph; it is changed */
    public DryRun(GraphState state, long wallMillis) {
        this.state = state;
        this.wallMillis = wallMillis;
        this.scheduler = new GraphScheduler(state, SchedulerSettings.USUAL);

        scheduler.pauseDispatch(NAME);
        scheduler.start(NAME, wallMillis, 0);
        scheduler.knownDead(Set.copyOf(scheduler.missingWorkers()));
        this.worker = state.view().workers().count();
        state.apply(new GraphEvent.WorkerSeen(worker, NAME, NAME));
        scheduler.workers(List.of(WORKER));
        scheduler.decide(0, wallMillis);
        scheduler.received(worker, new ToSupervisor.Inventory(new int[0], new long[0], new int[0], new int[0]));
        scheduler.decide(0, wallMillis);
    }

    /** Returns the next run of a schedule as a graph of its own; empty for any other graph. */
    public Optional<GraphState> nextRun() {
        if (!state().schedule().isSet()) {
            return Optional.empty();
        }
        byte[] segment = state().schedule().run();
        GraphState run = new GraphState();
        GraphScheduler submitter = new GraphScheduler(run, SchedulerSettings.USUAL);

        submitter.start(NAME, wallMillis, 0);
        submitter.part(0, 0, segment);
        submitter.submit(1, SegmentCodec.digest(segment), GraphOptions.DEFAULT, false, wallMillis, wallMillis);
        return Optional.of(run);
    }

    public GraphView state() {
        return state.view();
    }

    /** Gives a task to the caller, even if it sleeps, and returns the number of the attempt. */
    public int begin(int task) {
        int attempt = state().tasks().attempt(task) + 1;
        state.beginEvent();
        state.dispatch(task, worker, attempt);
        return attempt;
    }

    /** Decides on a message of the worker, and returns the answer to the given call if the supervisor gives one at once. */
    public Optional<ToWorker.Answer> tell(ToSupervisor message, CallId call) {
        scheduler.received(worker, message);
        Optional<ToWorker.Answer> found = Optional.empty();
        for (Instruction instruction : scheduler.decide(0, wallMillis).instructions()) {
            switch (instruction) {
                case Instruction.Warn(var text) -> warning = text;
                case Instruction.Send send
                when send.message() instanceof ToWorker.Answer answer
                        && answer.call().equals(call) -> found = Optional.of(answer);
                case Instruction.OpenLink _,
                        Instruction.CloseLink _,
                        Instruction.Send _,
                        Instruction.Supply _,
                        Instruction.TakeResult _,
                        Instruction.SubmitRun _ -> {}
            }
        }
        return found;
    }

    /** Returns why the supervisor has stopped the replay of a task at the last message, if it has. */
    public Optional<String> divergenceOf(int task) {
        return Optional.of(warning).filter(any -> scheduler.divergences().isStopped(task));
    }
}
