package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.await.RunIds;
import io.akkord.core.await.WaitingRuns;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.Deadlines;
import io.akkord.core.supervisor.ScheduleRuns;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the previous run of a schedule has ended, while another run waits for that. It asks whenever a run becomes due, and
 * then after pauses of a tenth of the time waited. The schedule can be passivated during a long pause, and the question does not wake a
 * passivated run. Nothing of this is recorded, so a new supervisor asks at once.
 */
final class PreviousRunWatch implements Deadlines {
    private static final long SHORTEST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 300_000;

    /** While a question is open, a deadline this near keeps the schedule from being passivated. */
    private static final long OPEN_QUESTION_MILLIS = 1_000;

    private final GraphContext graph;
    private final ScheduleRuns runs;
    private @Nullable Question last;
    private long nextMillis;

    PreviousRunWatch(GraphContext graph) {
        this.graph = graph;
        this.runs = graph.scheduler().runs();
    }

    @Override
    public long nextDueMillis() {
        if (runs.awaited().isEmpty()) {
            return Long.MAX_VALUE;
        }
        return last == null || last.isOutdated() ? 0 : nextMillis;
    }

    @Override
    public void advance(long wallMillis) {
        if (last != null && !last.isAwaited()) {
            stop();
        }
        boolean isClockSetBack = last != null && nextMillis - wallMillis > LONGEST_PAUSE_MILLIS;
        if (nextDueMillis() <= wallMillis || isClockSetBack) {
            nextMillis = wallMillis + OPEN_QUESTION_MILLIS;
            if (last == null || last.isOver()) {
                last = new Question(runs.awaited().orElseThrow(), wallMillis);
                last.start();
            }
        }
    }

    /** Whether the last answer did not say that the awaited run has ended. */
    boolean isHoldingUp() {
        return last != null && last.isOver() && last.isAwaited();
    }

    void stop() {
        if (last != null) {
            last.stop();
            last = null;
        }
    }

    private WaitingRuns waiting() {
        return graph.state().schedule().waiting();
    }

    private final class Question extends CrossGraphRequest {
        private final long runMillis;
        private final long askedMillis;

        /** Changes whenever a further run becomes due. */
        private final long scheduleMillis = graph.state().schedule().nextMillis();

        private boolean wasAbsent;
        private boolean isCancelling;

        Question(long runMillis, long askedMillis) {
            super(PreviousRunWatch.this.graph, RunIds.of(PreviousRunWatch.this.graph.id(), runMillis));
            this.runMillis = runMillis;
            this.askedMillis = askedMillis;
        }

        boolean isAwaited() {
            return runs.awaited().filter(run -> run == runMillis).isPresent();
        }

        boolean isOutdated() {
            return !isAwaited()
                    || (isOver() && scheduleMillis != graph.state().schedule().nextMillis());
        }

        @Override
        GraphCommand question(Recipient<ClientReply> self) {
            return new GraphCommand.GetStatus(self);
        }

        @Override
        void take(ClientReply reply) {
            if (!isAwaited()) {
                stop();
                return;
            }
            switch (reply) {
                case ClientReply.Status(var status) -> take(status);
                case ClientReply.Accepted(var status) -> take(status);
                case ClientReply.Damaged(var message) -> cannotTell(message);
                case ClientReply.PartTaken _,
                        ClientReply.Refused _,
                        ClientReply.Deleted _,
                        ClientReply.OfResult _,
                        ClientReply.Report _,
                        ClientReply.OfCluster _,
                        ClientReply.OfOutbox _ -> cannotTell(reply.toString());
            }
        }

        private void take(GraphStatus status) {
            GraphStatus.State state = status.state();
            if (state == GraphStatus.State.DAMAGED || state == GraphStatus.State.NOT_ANSWERING) {
                cannotTell(status.message().orElse(state.name()));
            } else if (state == GraphStatus.State.SUBMITTING && !wasAbsent) {
                // After a deploy, a client deletes a run and submits it again. So only the repeated question counts.
                wasAbsent = true;
            } else if (state == GraphStatus.State.SUBMITTING || state.isFinal()) {
                stop();
                runs.previousHasEnded(graph.wallMillis());
            } else if (!isCancelling && runs.previousIsRunning(askedMillis)) {
                isCancelling = true;
                ask(self -> new GraphCommand.RequestCancel("the next run of its schedule is due", self));
            } else {
                askLater();
            }
        }

        private void cannotTell(String why) {
            GraphId run = RunIds.of(graph.id(), runMillis);
            graph.warn("schedule " + graph.id() + " waits, because it cannot tell whether its run " + run
                    + " has ended: " + why + "; repair or delete that run");
            askLater();
        }

        private void askLater() {
            stop();
            long tenth = (graph.wallMillis() - waiting().sinceMillis()) / 10;
            nextMillis = graph.wallMillis() + Math.clamp(tenth, SHORTEST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);
        }
    }
}
