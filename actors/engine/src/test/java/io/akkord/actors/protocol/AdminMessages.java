package io.akkord.actors.protocol;

import akka.actor.typed.ActorRef;
import io.akkord.api.internal.QueryLabel;
import io.akkord.core.access.Right;
import io.akkord.core.admin.Condition;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.admin.NodeReport;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.admin.PoolHistory;
import io.akkord.core.admin.WorkerActivity;
import io.akkord.core.allocation.Pool;
import io.akkord.core.allocation.PoolUse;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.Provenance;
import io.akkord.core.load.GraphOrdering;
import io.akkord.core.protocol.ClientReply;
import io.akkord.persistence.store.StoredName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One sample of every message between an operator and a node. */
final class AdminMessages {

    private static final NodeReport.Load LOAD = new NodeReport.Load(3, 1L << 32, 5, 6, 1L << 34);

    private AdminMessages() {}

    static List<Object> samples(ActorRef<AdminReply> operator) {
        return List.of(
                new AdminCommand.GetLoad(operator),
                new AdminCommand.GetPools(true, false, operator),
                new AdminReply.Pools(
                        List.of(new PoolUse("reports", new Pool(3, 2, Optional.of(GraphOrdering.FIFO)), 2.5, 7, 8, 9)),
                        List.of(new PoolHistory.Series("reports", 10_000, List.of(0.0, 2.5)))),
                new AdminCommand.GetNodes(operator),
                new AdminCommand.GetWorkload(30_000, true, operator),
                new AdminCommand.ListHistories("graph|a", operator),
                new AdminCommand.ListNames("a", operator),
                new AdminCommand.SearchGraphs(
                        new GraphQuery(GraphQuery.Scope.JOBS, "a", "b", List.of("FAILED"), "ada", 7),
                        "7 a",
                        50,
                        operator),
                new AdminCommand.Identify(operator),
                new AdminReply.Identified(Right.VIEWER),
                new AdminReply.Found(Optional.of(new GraphPage(List.of(listed()), 2, Map.of("FAILED", 2), "7 a", 1))),
                new ClientReply.Listed(listed()),
                new AdminCommand.GetEnd("graph|g-1", operator),
                new AdminCommand.ReadEvents("graph|g-1", 7, 100, 16, 99, operator),
                new AdminCommand.ListStateFiles("s", "s.1/a", operator),
                new AdminCommand.ReadStateFile("s.1/b", 1L << 32, operator),
                new AdminCommand.ReadCode("ab", 1L << 32, operator),
                new AdminReply.StateFileNames(List.of("s.1/b")),
                new AdminReply.StateBytes(Optional.of(new byte[] {1, 2})),
                new AdminCommand.GetActivity(new WorkerActivity.Query("g", 5, 7, true), true, operator),
                new AdminReply.Activity(new WorkerActivity(
                        List.of(new WorkerActivity.Running("g", 7, "k", "n:1", 2, 1L << 33, List.of("A.b(A.java:1)"))),
                        1,
                        List.of(new WorkerActivity.LogLine(7, "k", "n:1", 2, 9, "ünï")),
                        List.of("n:2"))),
                new AdminCommand.ConvertSignal(ProgramCode.NONE, "java.lang.Long", "7", true, operator),
                new AdminReply.Converted(new byte[] {1, 2}, List.of("java.lang.Long")),
                new ClientReply.Pending(new PendingTasks(
                        List.of(new PendingTasks.Retrying(7, "k", 2, 9, "away", 5, 6)),
                        1,
                        List.of(new PendingTasks.Waiting(8, "w", "for it", "go", "java.lang.Long")),
                        1)),
                new ClientReply.TaskKeys(5, new int[] {7}, List.of("k")),
                new ClientReply.Program(
                        Optional.of(new ProgramCode("ab", "", List.of(new ProgramCode.ClassVersion("A", 7))))),
                new AdminCommand.LocateResults(operator),
                new AdminCommand.ReadMeasurements(1_767_225_600_123L, 80, operator),
                new AdminReply.Measurements("{}\n", 1_767_225_600_123L, 83),
                new MeasurementCommand.Keep("{}\n"),
                new AdminReply.Load(LOAD),
                new AdminReply.Nodes(nodes()),
                new AdminReply.Workload(2.5, List.of("host:1"), true),
                new AdminReply.Histories(List.of("catalogue", "graph|g-1"), true, 1_767_225_600_123L),
                new AdminReply.Names(List.of(new StoredName("a", 7, new byte[] {1, 2}))),
                new AdminReply.End(99),
                new AdminReply.Events(List.of(new AdminReply.Piece(7, 1_767_225_600_123L, new byte[] {1, 2}, true))),
                new AdminReply.ResultsAt("host", 1234),
                new AdminReply.Failed("the journal is away"),
                new ClientReply.Described(new GraphSummary(
                        RemoteMessages.status(),
                        Condition.WAITS_FOR_CODE,
                        Optional.of(new Provenance("ada", "example.Main")),
                        1_767_225_600_123L,
                        0,
                        "host:1",
                        List.of(new GraphSummary.Share("w-1", 2, 3, 1L << 33)))));
    }

    private static List<NodeReport> nodes() {
        NodeReport.Lease lease = new NodeReport.Lease(RemoteMessages.worker("w-1"), 250, true);
        return List.of(
                new NodeReport(
                        "host:1",
                        List.of("worker"),
                        NodeReport.State.LEAVING,
                        "1.2",
                        Optional.of(lease),
                        Optional.of(LOAD)),
                new NodeReport(
                        "host:2", List.of(), NodeReport.State.UNREACHABLE, "", Optional.empty(), Optional.empty()));
    }

    private static ListedGraph listed() {
        return ListedGraph.of(
                GraphSummary.of(RemoteMessages.status()),
                new ListedGraph.Details(7, 1, Optional.of(new QueryLabel("q1", "run", "select 1"))));
    }
}
