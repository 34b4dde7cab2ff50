package io.akkord.actors.worker;

import akka.actor.typed.ActorRef;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.worker.Links;

/** What the attached worker actor does for the dataflow. From any thread. */
interface WorkerShell {

    /** To be used under the host's lock only, except for what sends. */
    Links links();

    /** Spawns a task actor for a run. */
    void carry(BodyRun run);

    /** Tells the task actor of a run to stop a task, if the run is still with it. */
    void stop(BodyRun run, TaskRow row);

    /** Sends what gathered, completions too if they are to be reported, in the caller's thread. */
    void send(boolean report);

    /** Takes what other nodes have sent, in the caller's thread. */
    void poll();

    /** The caller will not do so for a while. */
    void stopPolling();

    void retryLater(TaskRow row, long millis);

    ActorRef<WorkerCommand> self();
}
