package io.akkord.core.protocol;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.Schedule;
import io.akkord.api.Sharing;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the supervisor of a graph understands. Commands travel inside of {@link GatewayCommand}, so they name their kind. */
public sealed interface GraphCommand {

    /** What is answered as clients are. */
    sealed interface OfClient extends GraphCommand {
        Recipient<ClientReply> replyTo();
    }

    /** Adds tasks, or seals the graph. */
    sealed interface Submission extends OfClient {}

    /** Waits for the graph or one of its results. */
    sealed interface Subscription extends OfClient {}

    /** Reads the graph's progress, and neither wakes the graph nor keeps it awake. */
    sealed interface Question extends OfClient {}

    /** Reads a summary for tools, and neither wakes the graph nor keeps it awake. */
    sealed interface Report extends OfClient {}

    /** Changes the course of the graph. */
    sealed interface Intervention extends OfClient {}

    /** Reads or changes one task. */
    sealed interface OfTask extends OfClient {}

    /** Serves tasks that wait for a signal, or for a result of this graph. */
    sealed interface OfWait extends OfClient {}

    /** Sets a schedule, or asks it for runs. */
    sealed interface OfSchedule extends OfClient {}

    /** A request that may come from the outbox. */
    sealed interface Relayable {
        Recipient<ClientReply> replyTo();

        /** If present, only a supervisor that has read the journal in this timeline may take the request. */
        Optional<Long> timeline();
    }

    /**
     * From a worker: a frame of the link, or a bare acknowledgement if {@code number} is 0.
     *
     * @param more whether the next frame continues the same message
     * @param acknowledged number up to which the worker has the supervisor's frames
     */
    record WorkerFrame(
            String workerId, long epoch, long registration, long number, boolean more, byte[] body, long acknowledged)
            implements GraphCommand {

        /** Number of a frame outside of any link: the worker obeys another supervisor of the graph, which has the epoch in it. */
        public static final long OBEYS_ANOTHER = -1;
    }

    /** From a client: a part of the graph (sequence 0) or of an extension, but the last. Answer: {@link ClientReply.PartTaken}. */
    record SubmitPart(long sequence, int index, byte[] bytes, Recipient<ClientReply> replyTo) implements Submission {}

    /**
     * From a client: the last part of a graph; all others were sent before. Answer when the journal holds it: {@link
     * ClientReply.Accepted} or Refused.
     *
     * @param parts how many there are
     * @param life as in {@link io.akkord.core.graph.GraphIncarnation}
     * @param inheritedPool present if the graph belongs to work that the cluster has admitted, such as a parent or a schedule. It is
     *     the pool that was chosen for that work, or an empty text.
     */
    record SubmitGraph(
            int parts,
            long digest,
            GraphOptions options,
            boolean open,
            long life,
            byte[] lastPart,
            Recipient<ClientReply> replyTo,
            Optional<String> inheritedPool,
            Optional<Long> timeline)
            implements Submission, Relayable {
        public SubmitGraph(
                int parts,
                long digest,
                GraphOptions options,
                boolean open,
                long life,
                byte[] lastPart,
                Recipient<ClientReply> replyTo,
                Optional<String> inheritedPool) {
            this(parts, digest, options, open, life, lastPart, replyTo, inheritedPool, Optional.empty());
        }

        public SubmitGraph(
                int parts,
                long digest,
                GraphOptions options,
                boolean open,
                long life,
                byte[] lastPart,
                Recipient<ClientReply> replyTo) {
            this(parts, digest, options, open, life, lastPart, replyTo, Optional.empty());
        }
    }

    /** From a client: the last part of an extension. Answer as for {@link SubmitGraph}. */
    record ExtendGraph(long sequence, int parts, long digest, byte[] lastPart, Recipient<ClientReply> replyTo)
            implements Submission {}

    /** From a client: no further extension will come. */
    record SealGraph(long sequence, Recipient<ClientReply> replyTo) implements Submission {}

    /** From a client: end the graph. Answer when the journal holds it. */
    record CancelGraph(String reason, Recipient<ClientReply> replyTo) implements Intervention {}

    /**
     * From a client: the workers' code is accepted where it has changed. Answer as for {@link SubmitGraph}.
     *
     * @param request the same in each repetition of the message, which therefore gets the first answer
     */
    record AcceptCode(long request, Map<String, String> successors, String by, Recipient<ClientReply> replyTo)
            implements Intervention {}

    /**
     * From a client: a decision about a replay that has stopped. Answer as for {@link SubmitGraph}.
     *
     * @param request by which it is known if it is sent again, so that it does not decide the next divergence too
     */
    record ResolveDivergence(long request, GraphHandle.Resolution resolution, String by, Recipient<ClientReply> replyTo)
            implements Intervention {}

    /** From a client: as {@link CancelGraph}, but the graph cleans up before it ends. */
    record RequestCancel(String reason, Recipient<ClientReply> replyTo) implements Intervention {}

    /**
     * From a client: a graph that has failed runs again. Answer as for {@link SubmitGraph}, or {@link ClientReply.Status} if the client
     * is to send this again, to the supervisor's next life.
     *
     * @param epoch that of the status in which the client has seen the failure, so that a repeated request retries no later one
     */
    record RetryGraph(long epoch, String by, Recipient<ClientReply> replyTo) implements Intervention {}

    /**
     * From a client: a workflow runs again from a step. Answers as for {@link RetryGraph}.
     *
     * @param request the same in each repetition of the message
     */
    record ResetWorkflow(long request, String step, String by, Recipient<ClientReply> replyTo)
            implements Intervention {}

    /** From a client. Answer: {@link ClientReply.Outputs} with the effects that a reset would repeat, or Refused. */
    record PreviewReset(String step, Recipient<ClientReply> replyTo) implements Question {}

    /** From a client: the graph runs with the sent code of this hash. Answers as for {@link RetryGraph}. */
    record ReplaceCode(String hash, String by, Recipient<ClientReply> replyTo) implements Intervention {}

    /** From a client. Answer: {@link ClientReply.ResultInline}, or {@link ClientReply.Status} if nothing is exposed under the name. */
    record GetExposed(String name, Recipient<ClientReply> replyTo) implements Question {}

    /** From an operator: pause the graph. Answer as for {@link SubmitGraph}. */
    record PauseGraph(String by, String reason, Recipient<ClientReply> replyTo) implements Intervention {}

    /** From an operator: end the pause. Answer as for {@link SubmitGraph}. */
    record UnpauseGraph(String by, Recipient<ClientReply> replyTo) implements Intervention {}

    /**
     * Sends a signal, and starts a further run with these encoded tasks if the graph has ended. The answer is as for {@link
     * SendSignal}, or {@link ClientReply.Deleted} if only the record of the name is left.
     *
     * @param hasStarted whether the sender has just submitted the first run for this signal
     */
    record SignalWithStart(
            long id,
            String name,
            List<String> types,
            byte[] value,
            byte[] tasks,
            boolean hasStarted,
            Recipient<ClientReply> replyTo)
            implements OfClient {}

    /** From an operator: all retries are due at once. Answer as for {@link SubmitGraph}. */
    record RetryNow(String by, Recipient<ClientReply> replyTo) implements Intervention {}

    /**
     * From an operator: the stored results that the graph waits for are lost. Answer as for {@link SubmitGraph}.
     *
     * @param request the same in each repetition of the message
     */
    record DeclareLost(long request, String by, Recipient<ClientReply> replyTo) implements Intervention {}

    /** From an operator: what waits or is being retried. Answer: {@link ClientReply.Pending}. */
    record GetPending(Recipient<ClientReply> replyTo) implements Report {}

    /** From an operator: the tasks with these numbers and names. Answer: {@link ClientReply.TaskKeys}. */
    record NameTasks(int[] tasks, List<String> names, Recipient<ClientReply> replyTo) implements Report {}

    /** From a client: the graph gets the values that are set. Answer as for {@link SubmitGraph}. */
    record ReassignGraph(Sharing change, String by, Recipient<ClientReply> replyTo) implements Intervention {}

    /** From a client. Answer: {@link ClientReply.Status}. */
    record GetStatus(Recipient<ClientReply> replyTo) implements Question {}

    /** From an operator, once it knows that all understand it. Answer: {@link ClientReply.Described}. */
    record DescribeGraph(Recipient<ClientReply> replyTo) implements Report {}

    /**  Answer: {@link ClientReply.Listed}. */
    record GetListing(Recipient<ClientReply> replyTo) implements Report {}

    /** From a client. Answer: {@link ClientReply.Program}. */
    record GetProgram(Recipient<ClientReply> replyTo) implements Report {}

    /** From a client: the names of the outputs from an index on, as many as fit. Answer: {@link ClientReply.Outputs}. */
    record GetOutputs(int from, Recipient<ClientReply> replyTo) implements Question {}

    /** From a client, repeated every few seconds: send {@link ClientReply.Status} whenever it changes. */
    record WatchGraph(Recipient<ClientReply> replyTo) implements Subscription {}

    /** From a client. Answer, once the task has ended: one of the {@code Result…} replies. */
    record GetResult(String key, Recipient<ClientReply> replyTo) implements Subscription {}

    /** From a client: why a task ran where and when. Answer: {@link ClientReply.Explained} or ResultMissing. */
    record ExplainTask(String task, Recipient<ClientReply> replyTo) implements Question {}

    /** From the catalogue: be alive. Answer: {@link CatalogueCommand.GraphAwake}. */
    record WakeGraph(Recipient<CatalogueCommand> replyTo) implements GraphCommand {}

    /**
     * From the catalogue: delete everything of the graph, if it has ended. Answer: {@link CatalogueCommand.GraphGone} once
     * that is done, or {@link CatalogueCommand.GraphStays}.
     */
    record PruneGraph(Recipient<CatalogueCommand> replyTo) implements GraphCommand {}

    /** From a client: end one task. Answer when the journal holds it: as for {@link GetTask}. */
    record CancelTask(String task, Recipient<ClientReply> replyTo) implements OfTask {}

    /** From a client: run one task after all. Answer as for {@link SubmitGraph}. */
    record RetryTask(String task, Recipient<ClientReply> replyTo) implements OfTask {}

    /** From a client: where a task stands. Answer: {@link ClientReply.TaskStates}, with none if there is none. */
    record GetTask(String task, Recipient<ClientReply> replyTo) implements OfTask {}

    /** From a client: the tasks from a number on, as many as fit. Answer: {@link ClientReply.TaskStates}. */
    record GetTasks(int from, Recipient<ClientReply> replyTo) implements Question {}

    /** From a client: a part of the value of a signal, but the last. Answer: {@link ClientReply.PartTaken}. */
    record SignalPart(long id, int index, byte[] bytes, Recipient<ClientReply> replyTo) implements OfWait {}

    /**
     * From a client: a signal, with the last part of its value. Answer as for {@link SubmitGraph}; a status of epoch 0 if there is no
     * such graph.
     *
     * @param types names of the value's class and of all that this extends
     */
    record SendSignal(
            long id,
            String name,
            List<String> types,
            int parts,
            long digest,
            byte[] lastPart,
            Recipient<ClientReply> replyTo,
            Optional<Long> timeline)
            implements OfWait, Relayable {
        public SendSignal(
                long id,
                String name,
                List<String> types,
                int parts,
                long digest,
                byte[] lastPart,
                Recipient<ClientReply> replyTo) {
            this(id, name, types, parts, digest, lastPart, replyTo, Optional.empty());
        }
    }

    /**
     * From a client: the times and policies of a schedule, and the encoded segment of its runs. Answer as for {@link SubmitGraph}.
     *
     * @param catchUpMillis the catch-up window, or 0 for none
     */
    record SetSchedule(
            String cron,
            String zone,
            Schedule.Overlap overlap,
            long catchUpMillis,
            byte[] run,
            Recipient<ClientReply> replyTo)
            implements OfSchedule {}

    /**
     * From a client: one more run of a schedule. Answer when the journal holds it: {@link ClientReply.ResultInline} with the due time
     * as a packed array, or Refused.
     *
     * @param request the same in each repetition of the message
     */
    record TriggerRun(long request, String by, Recipient<ClientReply> replyTo) implements OfSchedule {}

    /** From a client: the runs of a schedule in a range of the past, including its ends. Answer as for {@link TriggerRun}. */
    record BackfillRuns(long request, long fromMillis, long toMillis, String by, Recipient<ClientReply> replyTo)
            implements OfSchedule {}

    /**
     * From another graph, of a result that is not in the journal. Answer: {@link ClientReply.ResultStored}, Refused, or none while it is
     * being stored.
     */
    record GetStored(String key, Recipient<ClientReply> replyTo) implements OfWait {}

    /**
     * From a session in no cluster, before all else: it has just made up this id, so the journal has nothing of it.
     *
     * @param isCall whether the caller waits for the result anyway, so that the acknowledgement needs no commit of its own
     */
    record NewGraph(boolean isCall) implements Local {}

    /** Messages that stay on the node. */
    non-sealed interface Local extends GraphCommand {}
}
