package io.akkord.core.name;

import io.akkord.api.GraphId;
import io.akkord.core.admin.Condition;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.name.NameRecord.Output;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.TaskResult;
import java.util.ArrayList;
import java.util.List;

/** Answers the clients of a graph of which only the record of its name is left. Nothing runs. For the supervisor's thread. */
public final class PrunedGraph {

    /** The parts of an arriving submission, which is compared as a whole. */
    private final List<byte[]> parts = new ArrayList<>();

    /** Whether the command submits a graph under a generated id, to which no record of a name applies. */
    public static boolean submitsWithoutName(GraphId graph, GraphCommand command) {
        return command instanceof GraphCommand.SubmitGraph submit && !UserNames.is(graph, submit.life());
    }

    /** @param command a command of a client */
    public ClientReply answer(NameRecord name, GraphCommand command) {
        return switch (command) {
            case GraphCommand.SubmitPart(var sequence, var index, var bytes, var _)
            when sequence == 0 -> new ClientReply.PartTaken(take(index, bytes));
            case GraphCommand.SubmitGraph submit -> submit(name, submit);
            case GraphCommand.GetStatus _, GraphCommand.WatchGraph _ -> new ClientReply.Status(name.status());
            case GraphCommand.CancelGraph _, GraphCommand.RequestCancel _, GraphCommand.SealGraph _ ->
                new ClientReply.Accepted(name.status());
            case GraphCommand.GetListing _, GraphCommand.SignalWithStart _ -> new ClientReply.Deleted();
            case GraphCommand.DescribeGraph _ ->
                new ClientReply.Described(new GraphSummary(
                        name.status(), Condition.NONE, name.provenance(), 0, name.endedMillis(), "", List.of()));
            case GraphCommand.GetOutputs(var from, var _) -> outputs(name, from);
            case GraphCommand.GetResult(var key, var _) -> result(name, key);
            case GraphCommand.SubmitPart _,
                    GraphCommand.ExtendGraph _,
                    GraphCommand.PreviewReset _,
                    GraphCommand.GetExposed _,
                    GraphCommand.ExplainTask _,
                    GraphCommand.GetTasks _,
                    GraphCommand.GetPending _,
                    GraphCommand.NameTasks _,
                    GraphCommand.GetProgram _,
                    GraphCommand.AcceptCode _,
                    GraphCommand.ResolveDivergence _,
                    GraphCommand.RetryGraph _,
                    GraphCommand.ResetWorkflow _,
                    GraphCommand.ReplaceCode _,
                    GraphCommand.PauseGraph _,
                    GraphCommand.UnpauseGraph _,
                    GraphCommand.RetryNow _,
                    GraphCommand.DeclareLost _,
                    GraphCommand.ReassignGraph _,
                    GraphCommand.WorkerFrame _,
                    GraphCommand.WakeGraph _,
                    GraphCommand.PruneGraph _,
                    GraphCommand.OfTask _,
                    GraphCommand.OfWait _,
                    GraphCommand.OfSchedule _,
                    GraphCommand.Local _ -> new ClientReply.Refused(name.explainPruned("its tasks"));
        };
    }

    /** Returns the index of the part that is wanted next. */
    private int take(int index, byte[] bytes) {
        if (index == 0) {
            parts.clear();
        }
        if (index == parts.size()) {
            parts.add(bytes);
        }
        return parts.size();
    }

    private ClientReply submit(NameRecord name, GraphCommand.SubmitGraph submit) {
        boolean areAll = take(submit.parts() - 1, submit.lastPart()) == submit.parts();
        byte[] segment = SegmentCodec.join(parts);
        parts.clear();
        if (!areAll || SegmentCodec.digest(segment) != submit.digest()) {
            return submit.parts() > 1
                    ? new ClientReply.PartTaken(0)
                    : new ClientReply.Refused("the graph does not have the digest that was announced; send it again");
        }
        return name.refusalOf(segment)
                .<ClientReply>map(ClientReply.Refused::new)
                .orElseGet(() -> new ClientReply.Accepted(name.status()));
    }

    private static ClientReply outputs(NameRecord name, int from) {
        return name.outputs()
                .<ClientReply>map(all -> new ClientReply.Outputs(
                        all.size(),
                        all.keySet().stream().skip(Math.max(0, from)).toList()))
                .orElseGet(() -> new ClientReply.Refused(name.explainPruned("its outputs")));
    }

    private static ClientReply result(NameRecord name, String key) {
        Output output = name.outputs().map(all -> all.get(key)).orElseGet(Output.Pruned::new);
        return switch (output) {
            case Output.Value value -> new ClientReply.ResultInline(value.bytes());
            case Output.Failed failed -> {
                TaskResult.Failed task = failed.failure();
                yield new ClientReply.ResultFailed(
                        task.key(), task.node(), task.attempt(), task.inputs(), task.failure());
            }
            case Output.Cancelled cancelled -> new ClientReply.ResultCancelled(cancelled.message());
            case Output.NotComputed _ ->
                new ClientReply.ResultMissing("the graph ended before " + key + " was computed"
                        + name.status().message().map(why -> ": " + why).orElse(""));
            case Output.Pruned _ ->
                new ClientReply.ResultMissing(
                        name.explainPruned("the result \"" + key + "\", as only small outputs are kept"));
        };
    }
}
