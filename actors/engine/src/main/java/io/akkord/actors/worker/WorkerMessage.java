package io.akkord.actors.worker;

import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.state.TaskRow;
import java.util.concurrent.CompletableFuture;

/** What a worker tells itself, or hears from its own node. */
public sealed interface WorkerMessage extends WorkerCommand.Local {

    /** From a slot: it has begun a run. */
    record BodyBegun(BodyRun run) implements WorkerMessage {}

    /** A task of a run is not wanted any more. */
    record StopBody(BodyRun run, TaskRow row) implements WorkerMessage {}

    /** From a task actor: the run has ended, with or without a task whose end is still to be told. */
    record BodyEnded(BodyRun run) implements WorkerMessage {}

    /** From a task actor: the body ignores its interrupt; its slot is given up. */
    record BodyStuck(BodyRun run) implements WorkerMessage {}

    /** A fetch has ended, and the action tells the worker core how. */
    record Fetched(Runnable action) implements WorkerMessage {}

    /** From the lease keeper: links under this registration are void, and graphs without a link should be claimed soon. */
    record RegistrationEnded(long registration) implements WorkerMessage {}

    /** Another try of a task is to come after a pause. */
    record RetryLater(TaskRow row, long millis) implements WorkerMessage {}

    /** The pause before another try is over. */
    record RetryDue(TaskRow row) implements WorkerMessage {}

    /** Everything before this in the mailbox is in; send what gathered. */
    record Flush() implements WorkerMessage {}

    /** Something went wrong in another thread that worked for this actor. */
    record Broken(Throwable reason) implements WorkerMessage {}

    /** The node is about to leave: to be completed when nothing that is wanted is here alone. */
    record Depart(CompletableFuture<Void> mayLeave) implements WorkerMessage {}

    /** The node is about to end this actor system; what runs goes on in the host. */
    record Stop() implements WorkerMessage {}

    /** A tenth of a second has passed. */
    record Tick() implements WorkerMessage {}
}
