package io.akkord.core.supervisor;

import io.akkord.api.Schedule;
import io.akkord.core.await.DropCause;
import io.akkord.core.await.ScheduleState;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * Decides when the runs of a schedule start. A start is recorded before the run is submitted, and the run's name makes it the same graph
 * however often that is done, so no crash loses or doubles a run. Unless runs may overlap, the next one starts only on the answer that
 * the previous one has ended.
 */
public final class ScheduleRuns {
    private final GraphView state;
    private final Recorder recorder;
    private final DueRuns due;
    private boolean asked;

    public ScheduleRuns(GraphView state, Recorder recorder) {
        this.state = state;
        this.recorder = recorder;
        this.due = new DueRuns(state, recorder);
    }

    /** Takes the times, policies and work of the schedule, and returns the refusal if there is one. */
    public Optional<String> set(Schedule schedule, byte[] run, long wallMillis) {
        if (!state.isSubmitted() || state.isEnded()) {
            return Optional.of("the schedule was cancelled or deleted meanwhile; schedule it again");
        }
        setTimes(new Schedule(schedule.cron(), schedule.zone()), run, wallMillis);
        setPolicies(
                schedule.overlap().orElse(Schedule.Overlap.ALLOW),
                schedule.catchUp().map(Duration::toMillis).orElse(0L));
        return Optional.empty();
    }

    private void setTimes(Schedule times, byte[] run, long wallMillis) {
        ScheduleState schedule = state.schedule();
        if (schedule.isSet() && !schedule.times().cron().equals(times)) {
            due.dropUntil(DropCause.MISSED, schedule.overdueUntil(wallMillis));
        }
        if (!schedule.has(times, run)) {
            recorder.record(new GraphEvent.ScheduleSet(times, run, wallMillis));
        }
    }

    private void setPolicies(Schedule.Overlap overlap, long catchUpMillis) {
        if (state.schedule().overlap() != overlap || state.schedule().catchUpMillis() != catchUpMillis) {
            recorder.record(new GraphEvent.SchedulePoliciesSet(overlap, catchUpMillis));
        }
    }

    /** Takes triggers and backfills. */
    public RunRequests requests() {
        return new RunRequests(state, recorder);
    }

    public void advance(long wallMillis) {
        ScheduleState schedule = state.schedule();
        if (!schedule.isSet()) {
            return;
        }
        if (state.pause().isEmpty()) {
            due.advance(wallMillis);
        }
        if (hasRunToStart() && awaited().isEmpty()) {
            start(wallMillis);
        }
        if (!asked && schedule.submitting().isPresent()) {
            asked = true;
            recorder.instruct(new Instruction.SubmitRun(schedule.submitting().get(), schedule.run()));
        }
    }

    private boolean hasRunToStart() {
        return state.schedule().waiting().size() > 0
                && state.schedule().submitting().isEmpty()
                && state.pause().isEmpty()
                && !state.isEnded();
    }

    private void start(long wallMillis) {
        recorder.record(
                new GraphEvent.RunStarted(state.schedule().waiting().oldest().orElseThrow(), wallMillis));
    }

    /** Returns the due time of the run whose end is all that the next run waits for. */
    public Optional<Long> awaited() {
        return hasRunToStart() && state.schedule().overlap() != Schedule.Overlap.ALLOW
                ? state.schedule().previous()
                : Optional.empty();
    }

    /** The {@linkplain #awaited awaited} run has ended. */
    public void previousHasEnded(long wallMillis) {
        start(wallMillis);
    }

    /**
     * The {@linkplain #awaited awaited} run has not ended.
     *
     * @param askedMillis when that was asked; the answer says nothing about runs that became due later
     * @return whether the awaited run is to be cancelled
     */
    public boolean previousIsRunning(long askedMillis) {
        Schedule.Overlap overlap = state.schedule().overlap();
        long[] overlapping = state.schedule().waiting().regularUntil(askedMillis);
        int kept = switch (overlap) {
            case SKIP -> 0;
            case BUFFER_ONE, CANCEL_PREVIOUS -> 1;
            case ALLOW, BUFFER_ALL -> overlapping.length;
        };
        due.drop(DropCause.OVERLAP, Arrays.copyOf(overlapping, Math.max(0, overlapping.length - kept)));
        return overlap == Schedule.Overlap.CANCEL_PREVIOUS
                && state.schedule().waiting().mayReplacePrevious();
    }

    /**
     * The answer to {@link Instruction.SubmitRun}.
     *
     * @param refusal empty if the run was accepted
     */
    public void submitted(String refusal) {
        asked = false;
        if (!refusal.isEmpty()) {
            recorder.instruct(new Instruction.Warn("a run of this schedule was refused: " + refusal));
        }
        if (!state.isEnded()) {
            state.schedule()
                    .submitting()
                    .filter(any -> !refusal.isEmpty())
                    .ifPresent(run -> due.drop(DropCause.REFUSED, run));
            recorder.record(new GraphEvent.RunSubmitted(refusal));
        }
    }
}
