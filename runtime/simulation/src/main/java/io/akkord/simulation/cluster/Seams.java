package io.akkord.simulation.cluster;

import io.akkord.core.liveness.LeaseAnswer;
import io.akkord.core.liveness.SleeplessTime;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.supervisor.decision.Decision;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.status.StateInspector;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerPort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where the production core meets its surroundings. Here everything goes through unchanged; a test overrides one method to
 * plant a bug as if the core had it, and sees whether the invariants find it. One instance a run.
 */
public class Seams {

    /** Numbers by which shells keep out what is outdated. */
    public enum Fence {
        /** A worker takes no frame for an earlier incarnation of itself. */
        INCARNATION_AT_WORKER,
        /** A worker takes no frame of an earlier epoch than the highest that it knows. */
        EPOCH_AT_WORKER,
        /** A worker takes no frame of another registration. */
        REGISTRATION_AT_WORKER,
        /** A supervisor takes no frame of another registration. */
        REGISTRATION_AT_SUPERVISOR,
        /** A supervisor takes no frame of another epoch. */
        EPOCH_AT_SUPERVISOR,
        /** A peer takes no frame of or for an earlier incarnation. */
        INCARNATION_AT_PEER
    }

    /** Whether something passes a fence: it does if the numbers {@code fit}. */
    public boolean passes(Fence fence, boolean fits) {
        return fits;
    }

    /** What a decision tells a worker; null for nothing. */
    public @Nullable ToWorker instructed(StateInspector truth, int worker, ToWorker message) {
        return message;
    }

    /** What a worker's core is told by the supervisor; null for nothing. */
    public @Nullable ToWorker taken(String workerId, ToWorker message) {
        return message;
    }

    /** What a worker's core tells the supervisor; null for nothing. */
    public @Nullable ToSupervisor reported(String workerId, ToSupervisor message) {
        return message;
    }

    /** What the scheduler is told by a worker; null for nothing. */
    public @Nullable ToSupervisor heard(StateInspector truth, int worker, ToSupervisor message) {
        return message;
    }

    /** What a worker's core is told by another one; null for nothing. */
    public @Nullable ToPeer whispered(String from, ToPeer message) {
        return message;
    }

    /** A task that a worker's core gives to a slot, as often as it is run. */
    public List<TaskRow> given(TaskRow row) {
        return List.of(row);
    }

    /** A worker's effects. */
    public WorkerPort port(WorkerPort effects) {
        return effects;
    }

    /** The facts of a decision as they are written. */
    public List<GraphEvent> written(List<GraphEvent> events) {
        return events;
    }

    /** The facts as they are read back. */
    public List<GraphEvent> read(List<GraphEvent> events) {
        return events;
    }

    /** Whether instructions are carried out only once the facts of their decision are durable. */
    public boolean waitsForCommit() {
        return true;
    }

    /** Whether a decision in a single process is carried out before its commit. */
    public boolean runsAhead(Decision decision, boolean isAllowed) {
        return isAllowed;
    }

    /** Whether an answer to a client has the held events committed first. */
    public boolean commitsForAnswers() {
        return true;
    }

    /** Whether a supervisor takes over the events that its predecessor in the same process held. */
    public boolean inheritsHeldEvents() {
        return true;
    }

    /** Whether a signal is acknowledged only once it is durable. */
    public boolean acknowledgesAfterCommit() {
        return true;
    }

    /** The id under which a signal with this idempotency key is recorded. */
    public long signalId(long key) {
        return key;
    }

    /** The types of a signal as the scheduler is told of them. */
    public List<String> signalTypes(List<String> types) {
        return types;
    }

    /** Whether the run of a schedule is submitted before the scheduler is told that it was. */
    public boolean submitsRuns() {
        return true;
    }

    /** The policy by which histories are pruned. */
    public RetentionPolicy retention(RetentionPolicy configured) {
        return configured;
    }

    /** Whether the policy is told that a graph has failed, so that it may be resumed. */
    public boolean mayResume(boolean hasFailed) {
        return hasFailed;
    }

    /** Whether a client's cancellation lets the graph clean up. */
    public boolean cleansUp() {
        return true;
    }

    /** The time of day by which the scheduler decides. */
    public long decidesAt(long wallMillis) {
        return wallMillis;
    }

    /** The registered workers as the scheduler is told of them. */
    public List<WorkerInfo> registered(List<WorkerInfo> workers) {
        return workers;
    }

    /** Whether the lease table is asked whose time is over. */
    public boolean endsLeases() {
        return true;
    }

    /** The time by which a worker judges what it knows of its lease, from the clocks of its machine. */
    public long leaseTime(SleeplessTime time, long monotonicNanos, long wallMillis) {
        return time.at(monotonicNanos, wallMillis);
    }

    /** Whether a worker begins an effect by the last answer about its lease. */
    public boolean trusts(LeaseAnswer answer, long nowNanos) {
        return answer.isCertain(nowNanos);
    }

    /** A link's end. */
    public <O, I> SimLinkEnd<O, I> link(int window, SimLinkEnd.Transmit<O> transmit) {
        return new SimLinkEnd<>(window, transmit);
    }
}
