package io.akkord.execution.client;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.await.RunIds;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the runs of a schedule that were submitted with its former work after a deploy, and so wait for code that is gone. Only a run
 * of which no operation has run is replaced.
 */
record StaleRuns(Session session, GatewayClient gateway, Submitter submitter, SharingDefaults sharing) {
    /** A run that has just been submitted is watched so long, because its worker may be about to refuse it. */
    private static final Duration WATCH = Duration.ofSeconds(2);

    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Logger LOG = LoggerFactory.getLogger(StaleRuns.class);

    /** @param run the encoded segment that the schedule has now */
    void replace(GraphId schedule, byte[] run) {
        long began = gateway.runtime().nanos();
        GraphFilter unfinished = GraphFilter.ALL.withPrefix(schedule + ".").withStates(GraphStatus.State.RUNNING);
        try {
            for (GraphStatus listed : gateway.finish(session.graphs(unfinished))) {
                Optional<Long> due = RunIds.dueMillis(schedule, listed.id());
                if (due.isPresent() && isReplaceable(gateway.finish(settled(listed.id(), began)))) {
                    replace(listed.id(), due.get(), run, sharing.termsOfRun(schedule));
                }
            }
        } catch (AkkordException e) {
            LOG.warn(
                    "the runs of schedule {} that wait for its former code could not be replaced: {}",
                    schedule,
                    e.getMessage());
        }
    }

    /** The status once the run has got beyond its due time or says what it waits for, or when the time to watch is over. */
    private CompletionStage<GraphStatus> settled(GraphId run, long began) {
        return session.attach(run)
                .status()
                .thenCompose(status -> status.state().isFinal()
                                || status.recorded() > 1
                                || isReplaceable(status)
                                || gateway.runtime().isOver(WATCH, began)
                        ? CompletableFuture.completedStage(status)
                        : CompletableFuture.supplyAsync(
                                        () -> run, gateway.runtime().after(PAUSE))
                                .thenCompose(again -> settled(again, began)));
    }

    private void replace(GraphId id, long dueMillis, byte[] run, SubmissionTerms terms) {
        session.delete(id);
        Submitter.Encoded encoded = Submitter.Encoded.of(run);
        gateway.finish(submitter.send(id.value(), 0, encoded, terms.closing(encoded, false, dueMillis)));
    }

    private static boolean isReplaceable(GraphStatus status) {
        return status.attribute(AttributeKeys.REPLACEABLE).orElse(false);
    }
}
