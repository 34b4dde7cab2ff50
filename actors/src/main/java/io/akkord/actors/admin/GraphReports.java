package io.akkord.actors.admin;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.serialization.Replies;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.admin.Condition;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.admin.WorkerActivity;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.RetryReport;
import io.akkord.core.supervisor.status.PendingReport;
import io.akkord.core.supervisor.status.Summaries;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalBackend;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** What a supervisor tells operators: a summary when asked, and in the log when its graph begins and ends to wait. For its thread. */
public final class GraphReports {

    private final ActorContext<GraphCommand> context;
    private final GraphId id;
    private final String history;
    private final GraphScheduler scheduler;
    private final GraphView state;
    private final LiveJournal journal;
    private Condition seen = Condition.NONE;
    private Condition logged = Condition.NONE;
    private long loggedNanos;

    /** @param history the graph's persistence id */
    public GraphReports(
            ActorContext<GraphCommand> context,
            GraphId id,
            String history,
            GraphScheduler scheduler,
            GraphView state,
            NodeSettings settings) {
        this.context = context;
        this.id = id;
        this.history = history;
        this.scheduler = scheduler;
        this.state = state;
        this.journal = new LiveJournal(context.getSystem(), settings.storage().backend());
    }

    /** Answers an operator; false if the command is another. */
    public boolean take(GraphCommand command) {
        if (command instanceof GraphCommand.GetProgram get) {
            Replies.send(
                    get.replyTo(),
                    new ClientReply.Program(
                            state.graph().operationCount() == 0
                                    ? Optional.empty()
                                    : Optional.of(state.graph().operationAt(0).program())));
            return true;
        }
        if (command instanceof GraphCommand.GetListing get) {
            Replies.send(
                    get.replyTo(),
                    new ClientReply.Listed(ListedGraph.of(
                            scheduler.summary(id, Addresses.of(context.getSystem())), Summaries.details(state))));
            return true;
        }
        if (command instanceof GraphCommand.GetPending get) {
            get.replyTo().tell(new ClientReply.Pending(PendingReport.of(state)));
            return true;
        }
        if (command instanceof GraphCommand.NameTasks name) {
            name.replyTo().tell(keys(name));
            return true;
        }
        if (!(command instanceof GraphCommand.DescribeGraph describe)) {
            return false;
        }
        GraphSummary summary = scheduler.summary(id, Addresses.of(context.getSystem()));
        CompletionStage<Long> began = id.isTransient() || !scheduler.isBegun()
                ? CompletableFuture.completedStage(0L)
                : journal.beganMillis(history).exceptionally(unreadable -> 0L);
        began.thenAccept(
                millis -> Replies.send(describe.replyTo(), new ClientReply.Described(summary.submittedAt(millis))));
        return true;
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

    /** Answers an operator about a graph that has a history and no supervisor. */
    public static void describe(
            ActorSystem<?> system, JournalBackend backend, GraphSummary summary, Recipient<ClientReply> operator) {
        new LiveJournal(system, backend)
                .beganMillis(GraphHistories.idOf(summary.status().id()))
                .exceptionally(unreadable -> 0L)
                .thenAccept(millis -> Replies.send(operator, new ClientReply.Described(summary.submittedAt(millis))));
    }

    /** What passes between two looks, as while workers answer a new supervisor, is not worth a line. */
    public void eachSecond() {
        if (scheduler.isEnded() && logged == Condition.NONE) {
            return;
        }
        GraphStatus status = scheduler.status(id);
        Condition found = scheduler.condition(status);
        Condition now = found.needsAttention() ? found : Condition.NONE;
        if (logged != Condition.NONE && now != logged) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - loggedNanos);
            context.getLog().info("graph {}: {} has ended after {} s", id, logged.word(), seconds);
            logged = Condition.NONE;
        }
        if (now == seen && now != logged) {
            context.getLog()
                    .warn("graph {}: {}: {}", id, now.word(), status.message().orElse(""));
            logged = now;
            loggedNanos = System.nanoTime();
        }
        seen = now;
    }
}
