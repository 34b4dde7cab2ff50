package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.api.internal.EntityGraph;
import io.akkord.api.internal.Updates;
import io.akkord.core.await.KeptAnswer;
import io.akkord.core.await.OutsideValues;
import io.akkord.core.await.WaitTable;
import io.akkord.core.graph.growth.NamedTask;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.TaskResult;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Answers clients who want results. */
final class ResultReplies {
    private final GraphContext graph;
    private final GraphId id;
    private final GraphScheduler scheduler;
    private final Runnable outdated;

    /** The outputs that a client has been given. */
    private final BitSet given = new BitSet();

    /** @param outdated is called if the journal turns out to differ from what the supervisor knows */
    ResultReplies(GraphContext graph, Runnable outdated) {
        this.graph = graph;
        this.id = graph.id();
        this.scheduler = graph.scheduler();
        this.outdated = outdated;
    }

    /** Answers now if the task has ended; false if the client must wait. */
    boolean answer(String key, Recipient<ClientReply> client) {
        Updates.Question update = Updates.questionOf(key).orElse(null);
        if (update != null) {
            return answerUpdate(update.key(), client)
                    || refuseIfLost(
                            update.key(),
                            () -> Optional.of(OutsideValues.signalId(update.name(), update.key())),
                            client);
        }
        if (EntityGraph.isAnswer(key) && refuseIfLost(key, () -> KeptAnswer.callOf(key), client)) {
            return true;
        }
        TaskResult result = scheduler.results().find(key);
        if (result instanceof TaskResult.Pending && !scheduler.isEnded()) {
            return false;
        }
        if (result instanceof TaskResult.InJournal journal) {
            given.set(journal.task(), scheduler.results().isOutput(journal.task()));
            read(key, journal.task(), journal.eventNumber(), client);
        } else if (result instanceof TaskResult.InCheckpoint stored
                && (mayHaveLostCommits() || graph.state().timeline().branch() != 0)) {
            check(key, stored, client);
        } else {
            graph.host().reply(client, reply(scheduler.results().shown(key), result));
        }
        return true;
    }

    private boolean mayHaveLostCommits() {
        return graph.host().timeline().id() != 0;
    }

    /** A directory or bucket neither goes back in time with the journal nor refuses a late result of replaced code. */
    private void check(String key, TaskResult.InCheckpoint stored, Recipient<ClientReply> client) {
        SupervisorHost host = graph.host();
        int digest = scheduler.results().digest(stored.task());
        long branch = graph.state().timeline().branch();
        Consumer<StoreAnswer<Boolean>> then =
                answer -> host.timers().execute(() -> onChecked(key, stored, answer, client));
        host.files().isLostWork(stored.task(), digest, branch, then);
    }

    /** While the store is unavailable, the client gets no answer and asks again. */
    private void onChecked(String key, TaskResult stored, StoreAnswer<Boolean> answer, Recipient<ClientReply> client) {
        SupervisorHost host = graph.host();
        if (!graph.isCurrent()) {
            host.self().tell(new GraphCommand.GetResult(key, client));
        } else if (answer instanceof StoreAnswer.Done<Boolean> isLostWork) {
            String shown = scheduler.results().shown(key);
            host.reply(client, isLostWork.value() ? replaced(shown) : reply(shown, stored));
        } else {
            graph.warn("graph " + id + ": a stored result could not be checked: " + answer.reason());
        }
    }

    private ClientReply replaced(String key) {
        return new ClientReply.Damaged("the stored result of " + key + " is not the one that graph " + id
                + " has recorded, and may be the work of replaced code or of commits that were lost in a database failover;"
                + " restore its file from a backup, or compute it again under another name");
    }

    /** A client asks for an answer only after its request was acknowledged, so it would wait forever for one that was lost. */
    private boolean refuseIfLost(String key, Supplier<Optional<Long>> signal, Recipient<ClientReply> client) {
        WaitTable waits = graph.state().waits();
        boolean isLost =
                mayHaveLostCommits() && !signal.get().map(waits::hasReceived).orElse(true);
        if (isLost) {
            graph.host()
                    .reply(
                            client,
                            new ClientReply.ResultMissing(
                                    "graph " + id + " has no request for \"" + key
                                            + "\": the journal has lost it in a database failover, or a further run has forgotten it; check the state, and repeat the request if it is missing"));
        }
        return isLost;
    }

    private boolean answerUpdate(String key, Recipient<ClientReply> client) {
        Optional<ClientReply> reply = scheduler
                .exposed(key)
                .<ClientReply>map(ClientReply.ResultInline::new)
                .or(() -> Optional.<ClientReply>of(new ClientReply.ResultMissing(
                                "graph " + id + " has ended without an answer to the update"
                                        + scheduler
                                                .status(id)
                                                .message()
                                                .map(why -> ": " + why)
                                                .orElse("")))
                        .filter(any -> scheduler.isEnded()));
        reply.ifPresent(known -> graph.host().reply(client, known));
        return reply.isPresent();
    }

    /** Whether clients have had every output; mostly nobody asks again then. */
    boolean haveGivenOutputs() {
        return given.cardinality() == scheduler.results().outputNames().size();
    }

    private ClientReply reply(String key, TaskResult result) {
        if (result instanceof TaskResult.InCheckpoint checkpoint) {
            return new ClientReply.ResultAt(
                    graph.host().settings().transferHost(),
                    graph.host().settings().transferPort(),
                    id.value(),
                    checkpoint.task());
        }
        if (result instanceof TaskResult.AtWorker held) {
            return scheduler
                    .results()
                    .holder(held.worker())
                    .<ClientReply>map(info ->
                            new ClientReply.ResultAt(info.transferHost(), info.transferPort(), id.value(), held.task()))
                    .orElseGet(() ->
                            new ClientReply.ResultMissing("the worker that holds the result of " + key + " is gone"));
        }
        if (result instanceof TaskResult.Failed failed) {
            return new ClientReply.ResultFailed(
                    failed.key(), failed.node(), failed.attempt(), failed.inputs(), failed.failure());
        }
        if (result instanceof TaskResult.Cancelled cancelled) {
            return new ClientReply.ResultCancelled(cancelled.message());
        }
        if (result instanceof TaskResult.Kept kept) {
            return new ClientReply.ResultInline(kept.value());
        }
        if (result instanceof TaskResult.Forgotten) {
            return new ClientReply.ResultMissing(
                    "graph " + id + " no longer has \"" + key
                            + "\", because an entity keeps only its latest answers; the call was not run again, so read the entity's state with a new call");
        }
        if (result instanceof TaskResult.Released) {
            return new ClientReply.ResultMissing(
                    "the result of " + key + " was released because no task needed it any longer; mark the task"
                            + " checkpointed() or make it an output");
        }
        if (result instanceof TaskResult.Pending) {
            return new ClientReply.ResultMissing("the graph ended before " + key + " was computed"
                    + scheduler.status(id).message().map(why -> ": " + why).orElse(""));
        }
        return new ClientReply.ResultMissing("graph " + id + " has no task or output \"" + key + "\"; its outputs are "
                + scheduler.results().outputNames().stream().limit(20).toList()
                + (scheduler.isEnded() ? "" : NamedTask.NOT_YET));
    }

    private void read(String key, int task, long event, Recipient<ClientReply> client) {
        graph.host()
                .history()
                .recent(task, event)
                .ifPresentOrElse(
                        value -> graph.host().reply(client, new ClientReply.ResultInline(value)),
                        () -> graph.readResults(new int[] {task}, new long[] {event}, answer -> {
                            if (graph.isCurrent()) {
                                onRead(task, answer, client);
                            } else {
                                graph.host().self().tell(new GraphCommand.GetResult(key, client));
                            }
                        }));
    }

    /** While the journal is unavailable, the client gets no answer and asks again. */
    private void onRead(int task, StoreAnswer<Map<Integer, byte[]>> answer, Recipient<ClientReply> client) {
        SupervisorHost host = graph.host();
        if (answer instanceof StoreAnswer.Done<Map<Integer, byte[]>> read) {
            byte[] value = read.value().get(task);
            if (value != null) {
                host.reply(client, new ClientReply.ResultInline(value));
            } else if (host.history().isShared()) {
                outdated.run();
            } else {
                host.reply(
                        client,
                        new ClientReply.ResultMissing("the journal does not have the result where it was recorded"));
            }
            return;
        }
        host.log(
                System.Logger.Level.ERROR,
                "graph " + id + ": a result could not be read from the journal: " + answer.reason());
        if (answer instanceof StoreAnswer.Failed) {
            host.reply(client, new ClientReply.ResultMissing("the journal could not be read: " + answer.reason()));
        }
    }
}
