package io.akkord.actors.protocol;

import io.akkord.core.access.Right;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.admin.NodeReport;
import io.akkord.core.admin.PoolHistory;
import io.akkord.core.admin.WorkerActivity;
import io.akkord.core.allocation.PoolUse;
import io.akkord.persistence.store.StoredName;
import java.util.List;
import java.util.Optional;

/** What operators are answered. */
public sealed interface AdminReply {

    record Load(NodeReport.Load load) implements AdminReply {}

    record Activity(WorkerActivity activity) implements AdminReply {}

    /** @param types names of the value's class and of all that this extends */
    record Converted(byte[] value, List<String> types) implements AdminReply {}

    /** In the order of their addresses. */
    record Nodes(List<NodeReport> nodes) implements AdminReply {}

    /**
     * @param slots that would do the expected work in the time that was given; above zero if any task can run
     * @param idle addresses of the workers that say that they have no task
     * @param needsResults whether some graph needs a result that only a worker has
     */
    record Workload(double slots, List<String> idle, boolean needsResults) implements AdminReply {}

    /**
     * A page of persistence ids in ascending order.
     *
     * @param wallMillis the coordinator's time before it listed them
     */
    record Histories(List<String> ids, boolean more, long wallMillis) implements AdminReply {}

    /** @param page empty if the journal has no usable index */
    record Found(Optional<GraphPage> page) implements AdminReply {}

    /** The right of the listed user whose name the pass has proved. */
    record Identified(Right right) implements AdminReply {}

    /** Number of the last event that is committed; 0 if there is none. */
    record End(long number) implements AdminReply {}

    /** None if there are no more. */
    record Events(List<Piece> pieces) implements AdminReply {}

    /** The transfer server that gives stored results. */
    record ResultsAt(String host, int port) implements AdminReply {}

    /** Whole lines, and the place behind them; none if there are no more. */
    record Measurements(String lines, long file, long offset) implements AdminReply {}

    /** The asker may not know. */
    record Refused(String message) implements AdminReply {}

    /** The question could not be answered. */
    record Failed(String message) implements AdminReply {}

    /**
     * The next bytes of a record as it is stored, which may be larger than a message.
     *
     * @param more whether the record goes on
     */
    record Piece(long number, long wallMillis, byte[] bytes, boolean more) {}

    /** The next records of the names of pruned graphs; none behind the last. */
    record Names(List<StoredName> names) implements AdminReply {}

    /** The next files of a stream's state in ascending order; none behind the last. */
    record StateFileNames(List<String> files) implements AdminReply {}

    /** @param bytes a part of such a file; empty if the file is missing */
    record StateBytes(Optional<byte[]> bytes) implements AdminReply {}

    /** @param pools those with the longest queues, if there are more than fit into a message */
    record Pools(List<PoolUse> pools, List<PoolHistory.Series> history) implements AdminReply {}
}
