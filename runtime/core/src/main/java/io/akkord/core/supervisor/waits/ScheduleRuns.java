package io.akkord.core.supervisor.waits;

import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.await.ScheduleState;
import io.akkord.core.supervisor.decision.Instruction;
import io.akkord.core.supervisor.decision.Recorder;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Locale;
import java.util.Optional;

/**
 * Decides when the runs of a schedule begin. That one is due is recorded before it is submitted, and its name makes it the same graph
 * however often that is done: so no death loses a run, or doubles it.
 */
public final class ScheduleRuns {

    private final GraphView state;
    private final Recorder recorder;
    private boolean asked;

    public ScheduleRuns(GraphView state, Recorder recorder) {
        this.state = state;
        this.recorder = recorder;
    }

    /** Takes times and work of the schedule; the refusal, if there is one. */
    public Optional<String> set(GraphEvent.ScheduleSet set) {
        if (!state.isSubmitted() || state.isEnded()) {
            return Optional.of("the schedule was cancelled or deleted meanwhile; schedule it again");
        }
        if (!recorder.supports(ClusterFeature.EXTENDED_CRON)
                && !isOfFirstSyntax(set.times().cron())) {
            return Optional.of(ClusterFeature.EXTENDED_CRON.refusal(
                    "the schedule \"" + set.times().cron() + "\""));
        }
        if (!state.schedule().has(set.times(), set.run())) {
            recorder.record(set);
        }
        return Optional.empty();
    }

    /** Whether coordinators that support only the oldest cluster version can read the expression from the journal. */
    static boolean isOfFirstSyntax(String cron) {
        return cron.contains("@")
                ? cron.strip().matches("@(hourly|daily|weekly|monthly|yearly)")
                : !cron.toUpperCase(Locale.ROOT).replaceAll("JUL|WED", "").matches("(?s).*[LW#].*");
    }

    public void advance(long wallMillis) {
        ScheduleState schedule = state.schedule();
        schedule.dueAt(wallMillis)
                .filter(any -> state.pause().isEmpty())
                .ifPresent(due -> recorder.record(new GraphEvent.RunDue(due)));
        if (!asked && schedule.submitting().isPresent()) {
            asked = true;
            recorder.instruct(new Instruction.SubmitRun(schedule.submitting().get(), schedule.run()));
        }
    }

    /**
     * The answer to {@link Instruction.SubmitRun}.
     *
     * @param refusal empty if the run was accepted
     */
    public void submitted(String refusal) {
        asked = false;
        if (!state.isEnded()) {
            recorder.record(new GraphEvent.RunSubmitted(refusal));
        }
        if (!refusal.isEmpty()) {
            recorder.instruct(new Instruction.Warn("a run of this schedule was refused: " + refusal));
        }
    }
}
