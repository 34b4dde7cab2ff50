package io.akkord.core.supervisor.host;

import io.akkord.api.GraphStatus;
import io.akkord.core.admin.Condition;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.admin.WorkerActivity;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.Summaries;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.RetryReport;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/** Describes a graph to operators, and logs when it begins and ceases to need their attention. */
final class OperatorReports {
    private final GraphContext graph;
    private final GraphScheduler scheduler;
    private final GraphView state;
    private Condition seen = Condition.NONE;
    private Condition logged = Condition.NONE;
    private long loggedNanos;

    OperatorReports(GraphContext graph) {
        this.graph = graph;
        this.scheduler = graph.scheduler();
        this.state = graph.state();
    }

    void take(GraphCommand.Report command) {
        SupervisorHost host = graph.host();
        switch (command) {
            case GraphCommand.GetProgram get ->
                host.reply(
                        get.replyTo(),
                        new ClientReply.Program(
                                state.graph().operationCount() == 0
                                        ? Optional.empty()
                                        : Optional.of(
                                                state.graph().operationAt(0).program())));
            case GraphCommand.GetListing get ->
                host.reply(get.replyTo(), new ClientReply.Listed(ListedGraph.of(summary(), Summaries.details(state))));
            case GraphCommand.GetPending get ->
                host.reply(get.replyTo(), new ClientReply.Pending(PendingReport.of(state)));
            case GraphCommand.NameTasks name -> host.reply(name.replyTo(), keys(name));
            case GraphCommand.DescribeGraph describe -> describe(describe.replyTo());
        }
    }

    private GraphSummary summary() {
        return scheduler.summary(graph.id(), graph.host().settings().node());
    }

    private void describe(Recipient<ClientReply> operator) {
        GraphSummary summary = summary();
        LongConsumer reply =
                millis -> graph.host().reply(operator, new ClientReply.Described(summary.submittedAt(millis)));
        if (scheduler.isBegun()) {
            graph.host().history().readBeginning(reply);
        } else {
            reply.accept(0);
        }
    }

    private ClientReply keys(GraphCommand.NameTasks wanted) {
        int[] tasks = IntStream.concat(
                        Arrays.stream(wanted.tasks()),
                        wanted.names().stream().mapToInt(state.graph()::findNamedOrNumbered))
                .filter(task -> task >= 0 && task < state.tasks().count())
                .limit(WorkerActivity.MOST_RUNNING)
                .toArray();
        return new ClientReply.TaskKeys(
                state.life(),
                tasks,
                Arrays.stream(tasks)
                        .mapToObj(task -> RetryReport.key(state, task))
                        .toList());
    }

    /** A condition is logged only if it is seen twice in a row, since many pass by themselves after a restart. */
    void eachSecond() {
        if (scheduler.isEnded() && logged == Condition.NONE) {
            return;
        }
        GraphStatus status = graph.status();
        Condition found = scheduler.condition(status);
        Condition now = found.needsAttention() ? found : Condition.NONE;
        if (logged != Condition.NONE && now != logged) {
            long seconds = Duration.ofNanos(graph.nanos() - loggedNanos).toSeconds();
            graph.host()
                    .log(
                            System.Logger.Level.INFO,
                            "graph " + graph.id() + ": " + logged.word() + " has ended after " + seconds + " s");
            logged = Condition.NONE;
        }
        if (now == seen && now != logged) {
            graph.warn("graph " + graph.id() + ": " + now.word() + ": "
                    + status.message().orElse(""));
            logged = now;
            loggedNanos = graph.nanos();
        }
        seen = now;
    }
}
