package io.akkord.core.supervisor.host;

import io.akkord.api.Attributes;
import io.akkord.api.GraphHandle;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.FreeSpace;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.SubmissionReply;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Takes the requests by which clients and operators submit or change a graph. Each of them may be a repetition. */
final class ClientChanges {
    private final GraphContext graph;
    private final GraphScheduler scheduler;
    private final HeldReplies replies;
    private final CatalogueEntry entry;

    /** The outcomes of decisions about code, replays and lost results, so that a repeated request does not decide the next case too. */
    private final Map<Long, Optional<String>> resolutions = new HashMap<>();

    /** Whether the submitter waits for the result anyway. */
    private boolean isCall;

    ClientChanges(GraphContext graph, HeldReplies replies, CatalogueEntry entry) {
        this.graph = graph;
        this.scheduler = graph.scheduler();
        this.replies = replies;
        this.entry = entry;
    }

    /** @param isCall whether the submitter of the new graph waits for its result anyway */
    void announce(boolean isCall) {
        this.isCall = isCall;
    }

    static boolean isOfSubmission(GraphCommand command) {
        return command instanceof GraphCommand.SubmitGraph
                || (command instanceof GraphCommand.SubmitPart part && part.sequence() == 0);
    }

    private boolean refusesForSpace(GraphCommand.Submission command) {
        FreeSpace space = graph.host().space();
        boolean refuses =
                isOfSubmission(command) && !scheduler.isSubmitted() && space.isAtLeast(SpaceLevel.NO_ADMISSION);
        if (refuses) {
            graph.host()
                    .reply(
                            command.replyTo(),
                            new ClientReply.Refused(
                                    space.refusal(), Attributes.NONE.with(AttributeKeys.TEMPORARY, true)));
        }
        return refuses;
    }

    private boolean refusesAdmission(GraphCommand command) {
        if (!(command instanceof GraphCommand.SubmitGraph submit)) {
            return false;
        }
        Optional<ClientReply> refusal = new Admission(graph).refusal(submit);
        refusal.ifPresent(reply -> graph.host().reply(submit.replyTo(), reply));
        return refusal.isPresent();
    }

    void take(GraphCommand.Submission command) {
        if (refusesForSpace(command) || refusesAdmission(command)) {
            return;
        }
        switch (command) {
            case GraphCommand.SubmitPart part ->
                replies.sendAfterCommit(
                        part.replyTo(),
                        new ClientReply.PartTaken(scheduler.part(part.sequence(), part.index(), part.bytes())));
            case GraphCommand.SubmitGraph submit -> {
                scheduler.part(0, submit.parts() - 1, submit.lastPart());
                SubmissionReply reception = scheduler.submit(
                        submit.parts(),
                        submit.digest(),
                        submit.options(),
                        submit.open(),
                        graph.wallMillis(),
                        submit.life());
                if (isCall && reception.equals(SubmissionReply.TAKEN)) {
                    replies.afterAnyCommit(() -> entry.accept(submit.replyTo()));
                } else if (isTaken(reception, submit.replyTo())) {
                    replies.afterCommit(() -> entry.accept(submit.replyTo()));
                }
            }
            case GraphCommand.ExtendGraph extend -> {
                scheduler.part(extend.sequence(), extend.parts() - 1, extend.lastPart());
                if (isTaken(scheduler.extend(extend.sequence(), extend.parts(), extend.digest()), extend.replyTo())) {
                    replies.acknowledge(extend.replyTo());
                }
            }
            case GraphCommand.SealGraph seal ->
                replies.acknowledgeUnless(scheduler.seal(seal.sequence()), seal.replyTo());
        }
    }

    /** Answers the client if the request was refused or lacks a part. */
    private boolean isTaken(SubmissionReply reception, Recipient<ClientReply> client) {
        switch (reception) {
            case SubmissionReply.Refused refused ->
                replies.send(client, new ClientReply.Refused(refused.why(), refused.attributes()));
            case SubmissionReply.Wanted(var part) -> replies.send(client, new ClientReply.PartTaken(part));
            case SubmissionReply.Taken _ -> {
                return true;
            }
        }
        return false;
    }

    void take(GraphCommand.Intervention command) {
        switch (command) {
            case GraphCommand.CancelGraph cancel -> {
                scheduler.interventions().cancel(cancel.reason(), graph.wallMillis());
                replies.acknowledge(cancel.replyTo());
            }
            case GraphCommand.RequestCancel cancel -> {
                scheduler.interventions().requestCancel(cancel.reason(), graph.wallMillis());
                replies.acknowledge(cancel.replyTo());
            }
            case GraphCommand.RetryGraph retry -> retry(retry);
            case GraphCommand.ResetWorkflow reset ->
                answerOrHandOver(
                        scheduler.interventions().reset(reset.step(), reset.request(), reset.by(), graph.wallMillis()),
                        reset.replyTo());
            case GraphCommand.ReplaceCode replace ->
                answerOrHandOver(
                        scheduler.interventions().replaceCode(replace.hash(), replace.by(), graph.wallMillis()),
                        replace.replyTo());
            case GraphCommand.AcceptCode accept ->
                answerAcceptance(
                        resolutions.computeIfAbsent(
                                accept.request(),
                                isNew -> scheduler
                                        .interventions()
                                        .acceptChangedCode(accept.successors(), accept.by(), graph.wallMillis())),
                        accept.replyTo());
            case GraphCommand.ResolveDivergence resolve ->
                replies.acknowledgeUnless(
                        resolutions.computeIfAbsent(
                                resolve.request(),
                                isNew -> resolve.resolution() == GraphHandle.Resolution.ABANDON_EFFECT
                                        ? scheduler.blockingEffects().abandon(resolve.by())
                                        : scheduler
                                                .divergences()
                                                .resolve(resolve.resolution(), resolve.by(), graph.wallMillis())),
                        resolve.replyTo());
            case GraphCommand.ReassignGraph reassign ->
                replies.acknowledgeUnless(
                        new Admission(graph)
                                .refusal(reassign)
                                .or(() -> scheduler
                                        .interventions()
                                        .reassign(reassign.change(), reassign.by(), graph.wallMillis())),
                        reassign.replyTo());
            case GraphCommand.DeclareLost lost ->
                replies.acknowledgeUnless(
                        resolutions.computeIfAbsent(
                                lost.request(), isNew -> scheduler.unreadable().declareLost(lost.by())),
                        lost.replyTo());
            case GraphCommand.PauseGraph pause ->
                replies.acknowledgeUnless(
                        scheduler.pausing().pause(pause.by(), pause.reason(), graph.wallMillis()), pause.replyTo());
            case GraphCommand.UnpauseGraph unpause -> {
                scheduler.pausing().unpause(unpause.by(), graph.wallMillis());
                replies.acknowledge(unpause.replyTo());
            }
            case GraphCommand.RetryNow retry ->
                replies.acknowledgeUnless(
                        scheduler.pausing().retryNow(retry.by(), graph.wallMillis()), retry.replyTo());
        }
    }

    private void answerAcceptance(Optional<String> refusal, Recipient<ClientReply> client) {
        refusal.ifPresentOrElse(
                why -> replies.send(
                        client,
                        new ClientReply.Refused(why, scheduler.interventions().whyNotAccepted())),
                () -> replies.acknowledge(client));
    }

    private void retry(GraphCommand.RetryGraph retry) {
        boolean isRepetition = !scheduler.isEnded() || scheduler.endedEpoch() > retry.epoch();
        answerOrHandOver(
                isRepetition ? Optional.empty() : scheduler.interventions().retry(retry.by(), graph.wallMillis()),
                retry.replyTo());
    }

    /** If a request ends this supervisor, the next one acknowledges it, once the catalogue has the graph. */
    private void answerOrHandOver(Optional<String> refusal, Recipient<ClientReply> client) {
        if (isTaken(SubmissionReply.of(refusal), client)) {
            replies.afterCommit(
                    scheduler.interventions().handsOver()
                            ? () -> graph.host().reply(client, new ClientReply.Status(graph.status()))
                            : () -> entry.accept(client));
        }
    }

    void take(GraphCommand.OfTask command) {
        switch (command) {
            case GraphCommand.GetTask get -> tellState(get.task(), get.replyTo());
            case GraphCommand.CancelTask cancel -> {
                scheduler.futures().cancel(cancel.task());
                tellState(cancel.task(), cancel.replyTo());
            }
            case GraphCommand.RetryTask retry ->
                replies.acknowledgeUnless(scheduler.futures().retry(retry.task()), retry.replyTo());
        }
    }

    private void tellState(String task, Recipient<ClientReply> client) {
        replies.sendAfterCommit(
                client, new ClientReply.TaskStates(scheduler.progress().named(task)));
    }
}
