package io.akkord.actors.client;

import io.akkord.actors.operator.LiveTasks;
import io.akkord.actors.operator.OperatorRequests;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.access.Pass;
import io.akkord.core.access.Right;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.NodeReport;
import io.akkord.execution.checkpoint.StateFiles;
import io.akkord.execution.transfer.Intake;
import io.akkord.persistence.outbox.OutboxRow;
import io.akkord.persistence.store.JournalStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What operators ask of a cluster. Methods wait for their answers. They throw a
 * {@link io.akkord.api.ClusterUnavailableException} if none answers.
 * Safe for use by several threads.
 */
public interface ClusterAdmin extends GraphPage.Source {

    /** All members and registered workers, in the order of their addresses. Takes some seconds if one does not answer. */
    List<NodeReport> nodes();

    /** What tasks do now: which run, wait or are being retried, their logs and their stacks. */
    LiveTasks tasks();

    /** Pauses, unpauses, retries and signals graphs. */
    OperatorRequests requests();

    /**
     * What the graphs of all coordinators ask for, and which workers have nothing to do. A coordinator without an HTTP port begins
     * to look at its graphs when it is first asked, so its first answer has no slots.
     *
     * @param target in which the expected work is to be done
     */
    AdminReply.Workload workload(Duration target);

    /** More about these graphs, as they are now; without those that were deleted meanwhile. */
    List<GraphSummary> describe(List<GraphStatus> graphs);

    /** Those of the open graphs, and if wanted of all that are kept, in ascending order. It starts no supervisor. */
    List<GraphId> ids(boolean ended);

    /**
     * Searches all graphs that are kept, and wakes none. A page may have fewer graphs than the limit although more follow.
     *
     * @throws io.akkord.persistence.store.IndexUnusableException if the index or the catalogue is damaged
     */
    @Override
    GraphPage search(GraphQuery query, String cursor, int limit);

    /**
     * The right of the user whose pass this is.
     *
     * @throws io.akkord.api.GraphRejectedException if the pass proves no listed user who may look at graphs
     */
    Right identify(Pass pass);

    /** The names of all streams. It starts no supervisor. */
    List<String> streams();

    /** The files with the keyed state of a stream, as {@link StateFiles#of} names them. */
    List<String> stateFiles(String stream);

    /** See {@link StateFiles#read}. */
    Optional<byte[]> stateFilePart(String file, long offset);

    /** A part of a file of sent code; empty if it is missing. */
    Optional<byte[]> codePart(String hash, long offset);

    /** Empty if it was deleted. */
    Optional<GraphSummary> describe(GraphId graph);

    /**
     * The journal, for one thread. Each history ends where it did when it was first asked for. Reading throws a {@link
     * io.akkord.persistence.store.HistoryChangedException} if the coordinator deletes events that have not been read yet.
     */
    JournalStore journal();

    /** What the nodes have measured, behind the place that the last answer gave; 0 and 0 at first. */
    AdminReply.Measurements measurements(long file, long offset);

    /** A result from the checkpoint store, encoded; empty if it is not there intact. */
    Optional<byte[]> storedResult(GraphId graph, int task);

    /** What the reader, on another thread, makes of a stored result of any size; empty if it does not arrive intact. */
    <T> Optional<T> storedResult(GraphId graph, int task, Intake<T> reader);

    /**
     * Deletes a graph if it has ended, and never ends one.
     *
     * @param keepsName whether its name stays taken
     * @throws io.akkord.api.GraphRejectedException if it stays
     */
    void prune(GraphId graph, boolean keepsName);

    /** Returns the last row of the outbox below an id, for a backup. */
    Optional<OutboxRow> outboxRowBelow(long id);
}
