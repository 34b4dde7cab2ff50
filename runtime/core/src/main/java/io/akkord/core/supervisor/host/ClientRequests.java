package io.akkord.core.supervisor.host;

import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.WorkflowResets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Takes the requests of clients, and knows when the last one came. */
final class ClientRequests {
    /** The characters of names in one page of outputs, which stays far below the size of a frame. */
    private static final int PAGE_CHARS = 32 * 1024;

    private final GraphContext graph;
    private final GraphScheduler scheduler;
    private final HeldReplies replies;
    private final ResultReplies results;
    private final CatalogueEntry entry;
    private final ClientChanges changes;
    private Clients clients = new Clients();
    private long lastUseNanos;
    private long lastQuestionNanos;

    ClientRequests(GraphContext graph, HeldReplies replies, ResultReplies results, CatalogueEntry entry) {
        this.graph = graph;
        this.scheduler = graph.scheduler();
        this.replies = replies;
        this.results = results;
        this.entry = entry;
        this.changes = new ClientChanges(graph, replies, entry);
        this.lastUseNanos = graph.nanos();
        this.lastQuestionNanos = lastUseNanos;
    }

    /** The clients that watch or wait for the previous run follow the graph to this one. */
    void takeOver(ClientRequests previous) {
        clients = previous.clients;
    }

    void take(GraphCommand.NewGraph announced) {
        changes.announce(announced.isCall());
        used();
    }

    void take(GraphCommand.Submission submission) {
        changes.take(submission);
        used();
    }

    void take(GraphCommand.Intervention intervention) {
        changes.take(intervention);
        used();
    }

    void take(GraphCommand.OfTask request) {
        changes.take(request);
        used();
    }

    private void used() {
        lastUseNanos = graph.nanos();
        entry.used();
        lastQuestionNanos = graph.nanos();
    }

    /** These only look at the graph, as a listing does, so they neither renew its lease nor keep it from being passivated. */
    void take(GraphCommand.Question command) {
        switch (command) {
            case GraphCommand.GetStatus get -> replies.send(get.replyTo(), status());
            case GraphCommand.GetOutputs get ->
                replies.send(get.replyTo(), page(scheduler.results().outputNames(), get.from()));
            case GraphCommand.GetExposed get ->
                replies.send(
                        get.replyTo(),
                        scheduler
                                .exposed(get.name())
                                .<ClientReply>map(ClientReply.ResultInline::new)
                                .orElseGet(this::status));
            case GraphCommand.PreviewReset preview ->
                replies.send(preview.replyTo(), reply(scheduler.interventions().planReset(preview.step())));
            case GraphCommand.GetTasks get ->
                replies.send(
                        get.replyTo(),
                        new ClientReply.TaskStates(scheduler.progress().page(get.from())));
            case GraphCommand.ExplainTask explain -> graph.host().explain(explain, scheduler);
        }
        lastQuestionNanos = graph.nanos();
    }

    void take(GraphCommand.Subscription command) {
        switch (command) {
            case GraphCommand.WatchGraph watch -> {
                clients.watch(watch.replyTo(), graph.nanos());
                replies.send(watch.replyTo(), status());
            }
            case GraphCommand.GetResult get -> {
                if (!replies.mayTell() || !results.answer(get.key(), get.replyTo())) {
                    clients.await(get.key(), get.replyTo(), graph.nanos());
                }
            }
        }
        used();
    }

    private static ClientReply reply(WorkflowResets.Plan plan) {
        return plan instanceof WorkflowResets.Possible possible
                ? new ClientReply.Outputs(possible.repeated().size(), possible.repeated())
                : new ClientReply.Refused(((WorkflowResets.Refused) plan).why());
    }

    private ClientReply.Status status() {
        return new ClientReply.Status(graph.status());
    }

    private static ClientReply.Outputs page(List<String> names, int first) {
        int from = Math.max(0, Math.min(first, names.size()));
        int to = from;
        for (int chars = 0; to < names.size() && chars < PAGE_CHARS; to++) {
            chars += names.get(to).length() + 8;
        }
        return new ClientReply.Outputs(names.size(), List.copyOf(names.subList(from, to)));
    }

    /** Gives the results that have just been committed to the clients that wait for them. */
    void answerWaiting() {
        if (clients.hasWaiting()) {
            clients.retry(results::answer, graph.nanos());
        }
    }

    /** Tells watchers what has changed. */
    void publish() {
        if (clients.hasWatchers() && replies.mayTell()) {
            clients.publish(graph.status(), graph.nanos(), graph.host());
        }
    }

    /** Whether no client has changed, watched or waited for the graph for longer than this. */
    boolean isUnusedFor(Duration time) {
        return graph.nanos() - lastUseNanos > time.toNanos();
    }

    /** Whether a client watches the graph or waits for it, and has asked within this time. */
    boolean isAwaitedWithin(Duration time) {
        return (clients.hasWatchers() || clients.hasWaiting()) && !isUnusedFor(time);
    }

    /** Whether the clients would miss nothing if the graph were passivated in the queue. */
    boolean canWaitWithoutSupervisor() {
        return graph.host().holdsRequests() && !clients.hasWatchers();
    }

    /** Returns the requests of the clients that still wait for results. */
    Optional<HeldRequests> toHold() {
        return isAwaitedWithin(graph.host().settings().retention().untilPassivation())
                ? Optional.of(clients.held(graph.nanos()))
                : Optional.empty();
    }

    long nanosSinceQuestion() {
        return graph.nanos() - lastQuestionNanos;
    }
}
