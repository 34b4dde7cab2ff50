package io.akkord.actors.supervisor;

import io.akkord.actors.admin.JournalExplanations;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.api.Attributes;
import io.akkord.api.GraphId;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.SubmissionReply;
import io.akkord.execution.checkpoint.SpaceGauge;
import io.akkord.execution.clock.AwakeClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes what clients ask for. No answer leaves before the state that it describes is committed, except that a running graph reports
 * its progress while the disk is too full for a commit.
 */
final class ClientRequests {

    /** Characters of names in one page of outputs, so that it stays far below the size of a frame. */
    private static final int PAGE_CHARS = 32 * 1024;

    private final GraphId id;
    private final GraphScheduler scheduler;
    private final ResultReplies results;
    private final CatalogueEntry entry;
    private final SpaceGauge space;
    private final JournalExplanations explanations;
    private final Runnable askDecide;
    private final DirectConnections lines;
    private final Clients clients = new Clients(AwakeClock.nanoTime());
    private final List<Runnable> afterRecord = new ArrayList<>();

    /** The refusals of the decisions about replays and lost results, by their requests. */
    private final Map<Long, Optional<String>> resolutions = new HashMap<>();

    /** The acknowledgements that wait for a commit without asking for one. */
    private final List<Runnable> deferred = new ArrayList<>();

    private boolean isCall;
    private long recordedEvent;

    ClientRequests(
            GraphId id,
            GraphScheduler scheduler,
            ResultReplies results,
            CatalogueEntry entry,
            SpaceGauge space,
            JournalExplanations explanations,
            Runnable askDecide,
            DirectConnections lines) {
        this.id = id;
        this.lines = lines;
        this.scheduler = scheduler;
        this.results = results;
        this.entry = entry;
        this.space = space;
        this.explanations = explanations;
        this.askDecide = askDecide;
        this.recordedEvent = scheduler.lastEvent();
    }

    /** Takes a command of a client; false if it is none. */
    boolean take(GraphCommand command) {
        if (command instanceof GraphCommand.GetStatus get) {
            clients.asked(AwakeClock.nanoTime());
            reply(get.replyTo(), status());
            return true;
        }
        if (command instanceof GraphCommand.GetOutputs get) {
            clients.asked(AwakeClock.nanoTime());
            reply(get.replyTo(), page(scheduler.results().outputNames(), get.from()));
            return true;
        }
        if (command instanceof GraphCommand.GetExposed get) {
            clients.asked(AwakeClock.nanoTime());
            reply(
                    get.replyTo(),
                    scheduler
                            .exposed(get.name())
                            .<ClientReply>map(ClientReply.ResultInline::new)
                            .orElseGet(this::status));
            return true;
        }
        if (command instanceof GraphCommand.GetTasks get) {
            clients.asked(AwakeClock.nanoTime());
            reply(get.replyTo(), new ClientReply.TaskStates(scheduler.progress().page(get.from())));
            return true;
        }
        if (command instanceof GraphCommand.ExplainTask explain) {
            clients.asked(AwakeClock.nanoTime());
            explanations.explain(
                    explain.task(),
                    Math.max(1, scheduler.firstEvent()),
                    scheduler.lastEvent(),
                    scheduler.brokenLinks(),
                    explain.replyTo());
            return true;
        }
        if (question(command) || submission(command) || change(command) || pausing(command) || ofOneTask(command)) {
            clients.seen(AwakeClock.nanoTime());
            entry.used();
            return true;
        }
        return false;
    }

    private boolean isAhead() {
        return scheduler.lastEvent() != recordedEvent;
    }

    /** While the disk is too full for a commit, a graph that has not ended must still be able to say so. */
    private boolean mayTell() {
        return !isAhead() || (space.isAtLeast(SpaceLevel.NO_WRITES) && !scheduler.isEnded());
    }

    private void reply(Recipient<ClientReply> client, ClientReply reply) {
        if (mayTell()) {
            lines.send(client, reply);
        } else if (space.isAtLeast(SpaceLevel.NO_WRITES)) {
            lines.send(
                    client,
                    new ClientReply.Refused("the end of the graph cannot be recorded yet; it is " + space.pause()));
        } else {
            afterRecord(() -> lines.send(client, reply));
        }
    }

    private ClientReply.Status status() {
        return new ClientReply.Status(scheduler.status(id));
    }

    private static ClientReply.Outputs page(List<String> names, int first) {
        int from = Math.max(0, Math.min(first, names.size()));
        int to = from;
        for (int chars = 0; to < names.size() && chars < PAGE_CHARS; to++) {
            chars += names.get(to).length() + 8;
        }
        return new ClientReply.Outputs(names.size(), List.copyOf(names.subList(from, to)));
    }

    private boolean question(GraphCommand command) {
        if (command instanceof GraphCommand.WatchGraph watch) {
            clients.watch(watch.replyTo(), AwakeClock.nanoTime());
            reply(watch.replyTo(), status());
        } else if (command instanceof GraphCommand.GetResult get) {
            if (!mayTell() || !results.answer(get.key(), get.replyTo())) {
                clients.await(get.key(), get.replyTo(), AwakeClock.nanoTime());
            }
        } else {
            return false;
        }
        return true;
    }

    static boolean isOfSubmission(GraphCommand command) {
        return command instanceof GraphCommand.SubmitGraph
                || (command instanceof GraphCommand.SubmitPart part && part.sequence() == 0);
    }

    /** Whether the graph would begin with a command. */
    boolean beginsWith(GraphCommand command) {
        return isOfSubmission(command) && !scheduler.isBegun() && !space.isAtLeast(SpaceLevel.NO_ADMISSION);
    }

    /** A graph that the journal does not have yet is not begun where space runs out. */
    private boolean hasNoRoom(GraphCommand command) {
        if (!isOfSubmission(command) || scheduler.isSubmitted() || !space.isAtLeast(SpaceLevel.NO_ADMISSION)) {
            return false;
        }
        RefusingReplies.answer(
                id.value(),
                command,
                new ClientReply.Refused(space.refusal(), Attributes.NONE.with(AttributeKeys.TEMPORARY, true)));
        return true;
    }

    private boolean submission(GraphCommand command) {
        if (hasNoRoom(command)) {
            return true;
        }
        if (command instanceof GraphCommand.NewGraph announced) {
            isCall = announced.isCall();
        } else if (command instanceof GraphCommand.SubmitPart part) {
            int next = scheduler.part(part.sequence(), part.index(), part.bytes());
            afterRecord(() -> lines.send(part.replyTo(), new ClientReply.PartTaken(next)));
        } else if (command instanceof GraphCommand.SubmitGraph submit) {
            scheduler.part(0, submit.parts() - 1, submit.lastPart());
            SubmissionReply reception = scheduler.submit(
                    submit.parts(),
                    submit.digest(),
                    submit.options(),
                    submit.open(),
                    System.currentTimeMillis(),
                    submit.life());
            if (isCall && reception.equals(SubmissionReply.TAKEN)) {
                deferred.add(() -> entry.accept(submit.replyTo()));
                askDecide.run();
            } else {
                answer(reception, submit.replyTo(), () -> entry.accept(submit.replyTo()));
            }
        } else if (command instanceof GraphCommand.ExtendGraph extend) {
            scheduler.part(extend.sequence(), extend.parts() - 1, extend.lastPart());
            answer(
                    scheduler.extend(extend.sequence(), extend.parts(), extend.digest()),
                    extend.replyTo(),
                    () -> accept(extend.replyTo()));
        } else {
            return false;
        }
        return true;
    }

    private boolean change(GraphCommand command) {
        if (command instanceof GraphCommand.SealGraph seal) {
            scheduler.seal(seal.sequence());
            afterRecord(() -> accept(seal.replyTo()));
        } else if (command instanceof GraphCommand.CancelGraph cancel) {
            scheduler.interventions().cancel(cancel.reason(), System.currentTimeMillis());
            afterRecord(() -> accept(cancel.replyTo()));
        } else if (command instanceof GraphCommand.RequestCancel cancel) {
            scheduler.interventions().requestCancel(cancel.reason(), System.currentTimeMillis());
            afterRecord(() -> accept(cancel.replyTo()));
        } else if (command instanceof GraphCommand.RetryGraph retry) {
            retry(retry);
        } else if (command instanceof GraphCommand.ReplaceCode replace) {
            answerOrHandOver(
                    scheduler.interventions().replaceCode(replace.hash(), replace.by(), System.currentTimeMillis()),
                    replace.replyTo());
        } else if (command instanceof GraphCommand.AcceptChanged accept) {
            Optional<String> refusal =
                    scheduler.interventions().acceptChangedCode(accept.by(), System.currentTimeMillis());
            refusal.ifPresentOrElse(
                    why -> reply(
                            accept.replyTo(),
                            new ClientReply.Refused(
                                    why, scheduler.interventions().whyNotAccepted())),
                    () -> afterRecord(() -> accept(accept.replyTo())));
        } else if (command instanceof GraphCommand.ResolveDivergence resolve) {
            answer(
                    resolutions.computeIfAbsent(resolve.request(), isNew -> scheduler
                            .divergences()
                            .resolve(resolve.resolution(), resolve.by(), System.currentTimeMillis())),
                    resolve.replyTo());
        } else if (command instanceof GraphCommand.DeclareLost lost) {
            answer(
                    resolutions.computeIfAbsent(
                            lost.request(), isNew -> scheduler.unreadable().declareLost(lost.by())),
                    lost.replyTo());
        } else {
            return false;
        }
        return true;
    }

    private boolean pausing(GraphCommand command) {
        if (command instanceof GraphCommand.PauseGraph pause) {
            answer(scheduler.pausing().pause(pause.by(), pause.reason(), System.currentTimeMillis()), pause.replyTo());
        } else if (command instanceof GraphCommand.UnpauseGraph unpause) {
            scheduler.pausing().unpause(unpause.by(), System.currentTimeMillis());
            afterRecord(() -> accept(unpause.replyTo()));
        } else if (command instanceof GraphCommand.RetryNow retry) {
            answer(scheduler.pausing().retryNow(retry.by(), System.currentTimeMillis()), retry.replyTo());
        } else {
            return false;
        }
        return true;
    }

    private void retry(GraphCommand.RetryGraph retry) {
        boolean isRepetition = !scheduler.isEnded() || scheduler.endedEpoch() > retry.epoch();
        answerOrHandOver(
                isRepetition
                        ? Optional.empty()
                        : scheduler.interventions().retry(retry.by(), System.currentTimeMillis()),
                retry.replyTo());
    }

    /** If a request ends this life, the next one acknowledges it, once the catalogue has the graph. */
    private void answerOrHandOver(Optional<String> refusal, Recipient<ClientReply> client) {
        boolean handsOver = scheduler.interventions().handsOver();
        answer(SubmissionReply.of(refusal), client, () -> {
            if (handsOver) {
                lines.send(client, status());
            } else {
                entry.accept(client);
            }
        });
    }

    private boolean ofOneTask(GraphCommand command) {
        if (command instanceof GraphCommand.GetTask get) {
            tellState(get.task(), get.replyTo());
        } else if (command instanceof GraphCommand.CancelTask cancel) {
            scheduler.futures().cancel(cancel.task());
            tellState(cancel.task(), cancel.replyTo());
        } else if (command instanceof GraphCommand.RetryTask retry) {
            answer(scheduler.futures().retry(retry.task()), retry.replyTo());
        } else {
            return false;
        }
        return true;
    }

    /** As it is now, once that is recorded. */
    private void tellState(String task, Recipient<ClientReply> client) {
        ClientReply state = new ClientReply.TaskStates(scheduler.progress().named(task));
        afterRecord(() -> lines.send(client, state));
    }

    /** Tells the refusal, or else that the journal holds what was asked for, once it does. */
    void answer(Optional<String> refusal, Recipient<ClientReply> client) {
        answer(SubmissionReply.of(refusal), client, () -> accept(client));
    }

    private void answer(SubmissionReply reception, Recipient<ClientReply> client, Runnable accept) {
        if (reception instanceof SubmissionReply.Refused refused) {
            reply(client, new ClientReply.Refused(refused.why(), refused.attributes()));
        } else if (reception instanceof SubmissionReply.Wanted wanted) {
            reply(client, new ClientReply.PartTaken(wanted.part()));
        } else {
            afterRecord(accept);
        }
    }

    private void accept(Recipient<ClientReply> client) {
        lines.send(client, new ClientReply.Accepted(scheduler.status(id)));
    }

    private void afterRecord(Runnable reply) {
        afterRecord.add(reply);
        askDecide.run();
    }

    boolean owesAnswer() {
        return !afterRecord.isEmpty();
    }

    /** What was decided is recorded: answers who waited for that. */
    void recorded(boolean news) {
        recordedEvent = scheduler.lastEvent();
        afterRecord.addAll(deferred);
        deferred.clear();
        List<Runnable> replies = List.copyOf(afterRecord);
        afterRecord.clear();
        replies.forEach(Runnable::run);
        if (news && clients.hasWaiting()) {
            clients.retry(results::answer, AwakeClock.nanoTime());
        }
    }

    /** Tells watchers what has changed. */
    void publish() {
        if (clients.hasWatchers() && mayTell()) {
            clients.publish(scheduler.status(id), AwakeClock.nanoTime());
        }
    }

    long nanosSinceSeen() {
        return clients.nanosSinceSeen(AwakeClock.nanoTime());
    }

    long nanosSinceAsked() {
        return clients.nanosSinceAsked(AwakeClock.nanoTime());
    }
}
