package io.akkord.simulation.cluster;

import io.akkord.core.lease.LeaseTimes;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.SleeplessTime;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.supervisor.Decision;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.HeldEvents;
import io.akkord.core.supervisor.host.Supervisor;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerPort;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where the production core meets its surroundings. Here everything goes through unchanged; a test overrides one method to
 * plant a bug as if the core had it, and sees whether the invariants find it. One instance a run.
 */
public class Seams {

    /** Whether a frame of a link is handed to the network. */
    public boolean sends(String receiver, Object frame) {
        return true;
    }

    /** A frame as its receiver sees it. */
    public <F> F arrives(String receiver, F frame) {
        return frame;
    }

    /** Whether a command was handled without passing through the supervisor's mailbox. */
    public boolean handles(Supervisor supervisor, GraphCommand command) {
        return false;
    }

    /** What the catalogue is told. */
    public CatalogueCommand toCatalogue(CatalogueCommand command) {
        return command;
    }

    /** The decision to delete the graph, if it may be deleted. */
    public Optional<Decision> prunes(Supervisor supervisor) {
        return supervisor.prune();
    }

    /** What a worker's core is told by the supervisor; null for nothing. */
    public @Nullable ToWorker taken(String workerId, ToWorker message) {
        return message;
    }

    /** As {@link #taken(String, ToWorker)}, for a bug that affects only some graphs. */
    public @Nullable ToWorker taken(String workerId, String graph, ToWorker message) {
        return taken(workerId, message);
    }

    /** What a worker's core tells the supervisor; null for nothing. */
    public @Nullable ToSupervisor reported(String workerId, ToSupervisor message) {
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
    public boolean waitsForCommit(List<GraphEvent> events, HeldEvents held) {
        return true;
    }

    /** Whether a supervisor takes over the events that its predecessor in the same process held. */
    public boolean inheritsHeldEvents() {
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

    /** Whether a client's cancellation lets the graph clean up. */
    public boolean cleansUp() {
        return true;
    }

    /** The time of day by which the scheduler decides. */
    public long decidesAt(long wallMillis) {
        return wallMillis;
    }

    /** The registered workers as the scheduler is told of them. */
    public Roster published(Roster roster) {
        return roster;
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
    public boolean trusts(LeaseTimes leases, String graph) {
        return leases.isCertain(graph);
    }
}
