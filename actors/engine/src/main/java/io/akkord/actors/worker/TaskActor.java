package io.akkord.actors.worker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.membership.ActorTimers;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.slots.TaskWatch;
import io.akkord.core.worker.state.TaskRow;

/**
 * The actor that carries one task, or a run of tasks that one slot does without a pause, on the node where they were placed. It
 * responds to a stop and to a deadline while the slot is busy. A task with a deadline is the only one of its run. After its report
 * the actor may be given another run, because starting an actor costs more than a short task does.
 */
final class TaskActor implements TaskWatch.Body {

    /** What a task actor understands. */
    sealed interface Message {}

    /** A slot has begun this run, which may have ended already. */
    record Carry(BodyRun run) implements Message {}

    /** The run is over. */
    record RunEnded() implements Message {}

    /** A task of the run is not wanted any more. */
    record Stop(TaskRow row) implements Message {}

    /** The worker has enough idle task actors without this one. */
    record Retire() implements Message {}

    private record Due(Runnable action) implements Message {}

    private static final RunEnded RUN_ENDED = new RunEnded();

    private final BodyRun run;
    private final WorkerHost host;
    private final ActorRef<WorkerCommand> worker;
    private boolean isGivenUp;

    private TaskActor(BodyRun run, WorkerHost host, ActorRef<WorkerCommand> worker) {
        this.run = run;
        this.host = host;
        this.worker = worker;
    }

    static Behavior<Message> create(WorkerHost host, ActorRef<WorkerCommand> worker) {
        return Behaviors.setup(
                context -> idle(host, worker, context.getSelf(), ActorTimers.untilStopped(context, Due::new)));
    }

    /** A stop or a timer may still come for the previous run. */
    private static Behavior<Message> idle(
            WorkerHost host, ActorRef<WorkerCommand> worker, ActorRef<Message> self, ActorTimers<Message> timers) {
        return Behaviors.receiveMessage(message -> switch (message) {
            case Carry carry -> new TaskActor(carry.run(), host, worker).carry(self, timers);
            case Retire _ -> Behaviors.stopped();
            case TaskActor.RunEnded _, Stop _, TaskActor.Due _ -> Behaviors.same();
        });
    }

    private Behavior<Message> carry(ActorRef<Message> self, ActorTimers<Message> timers) {
        run.onDone(() -> self.tell(RUN_ENDED));
        TaskWatch watch = new TaskWatch(timers, host.interruptGrace(), this);
        run.row().options().deadline().ifPresent(watch::enforce);
        return Behaviors.receive(
                (context, message) -> {
                    switch (message) {
                        case RunEnded _ -> {
                            timers.stop();
                            worker.tell(new WorkerMessage.BodyEnded(run));
                            return idle(host, worker, self, timers);
                        }
                        case Due(var action) -> action.run();
                        case Stop(var row) when !watch.isInterrupted() && interrupt(row) -> watch.interrupted();
                        case Carry _, Stop _, Retire _ -> {}
                    }
                    return isGivenUp ? Behaviors.stopped() : Behaviors.same();
                },
                (context, signal) -> {
                    if (signal instanceof PostStop) {
                        timers.stop();
                    }
                    return Behaviors.same();
                });
    }

    @Override
    public long usedNanos() {
        return run.usedNanos();
    }

    @Override
    public boolean interruptAsLate() {
        boolean isLate = run.execution().markPastDeadline();
        if (isLate) {
            run.cancel();
        }
        return isLate;
    }

    @Override
    public boolean giveUp() {
        isGivenUp = run.execution().giveUp() && host.slots().leaked(run);
        if (isGivenUp) {
            worker.tell(new WorkerMessage.BodyStuck(run));
        }
        return isGivenUp;
    }

    /** Interrupts the body, or takes it out of the queue, if the run is still with the task; false if it has gone on. */
    private boolean interrupt(TaskRow row) {
        boolean[] present = new boolean[1];
        host.locked(() -> {
            present[0] = run.row() == row && !run.isReported();
            if (present[0]) {
                run.cancel();
            }
        });
        return present[0];
    }
}
