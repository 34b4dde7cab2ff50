package io.akkord.core.protocol;

import io.akkord.api.Attributes;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskStatus;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.coordination.Reply;
import io.akkord.core.explain.Explanation;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.message.Failure;
import java.util.List;
import java.util.Optional;

/** What clients are answered. */
public sealed interface ClientReply {

    /** Says where a result is, or why there is none. */
    sealed interface OfResult extends ClientReply {}

    /** Answers a question about one graph. */
    sealed interface Report extends ClientReply {}

    /** Answers a request that names no graph. */
    sealed interface OfCluster extends ClientReply {}

    /** Answers a request about the outbox. */
    sealed interface OfOutbox extends ClientReply {}

    /** The part with this index is wanted next; a very large one if the graph needs no more. */
    record PartTaken(int next) implements ClientReply {}

    /** Those of a program's files that the cluster lacks. */
    record CodeWanted(List<String> hashes) implements OfCluster {}

    /** The journal holds what was asked for. */
    record Accepted(GraphStatus status) implements ClientReply {}

    /** What was asked for cannot be; nothing has changed. */
    record Refused(String message, Attributes attributes) implements ClientReply {
        public Refused(String message) {
            this(message, Attributes.NONE);
        }
    }

    record Status(GraphStatus status) implements ClientReply {}

    record Described(GraphSummary summary) implements Report {}

    /** @param code of the program that submitted the graph; empty if there is no such graph */
    record Program(Optional<ProgramCode> code) implements Report {}

    record Listed(ListedGraph graph) implements Report {}

    /**
     * A page of the names of the graph's outputs.
     *
     * @param total how many there are in all
     * @param names those from the index that was asked for on; empty behind the last
     */
    record Outputs(int total, List<String> names) implements Report {}

    /** The result itself, encoded. */
    record ResultInline(byte[] value) implements OfResult {}

    /** The result is to be fetched from a transfer server. */
    record ResultAt(String host, int port, String graph, int task) implements OfResult {}

    /** The result is in the checkpoint store, with this CRC32C. */
    record ResultStored(int task, int digest) implements OfResult {}

    /** Nothing of the graph is there. */
    record Deleted() implements ClientReply {}

    /** The task failed, and so did what depends on it. */
    record ResultFailed(String key, String node, int attempt, List<String> inputs, Failure failure)
            implements OfResult {}

    /** There is no such result, or it was released. */
    record ResultMissing(String message) implements OfResult {}

    /** What the journal tells of a task. */
    record Explained(Explanation explanation) implements Report {}

    /** The journal of the graph is damaged. */
    record Damaged(String message) implements ClientReply {

        /** All that can be said of such a graph: its counts cannot be trusted. */
        public GraphStatus asStatus(GraphId id) {
            return new GraphStatus(id, GraphStatus.State.DAMAGED, 0, 0, 0, 0, 0, 0, 0, 0, Optional.of(message));
        }
    }

    /** A node is there, was asked to leave, and is about to. */
    record NodeLeaves(String node) implements OfCluster {}

    /** There is no node of that name; those that there are. */
    record NodeUnknown(List<String> nodes) implements OfCluster {}

    /** Every graph that the catalogue knows. */
    record Graphs(List<GraphStatus> graphs) implements OfCluster {}

    /** A page of ids in ascending order; empty behind the last. */
    record GraphIds(List<String> ids) implements OfCluster {}

    /** The task was cancelled, or skipped because another one was. */
    record ResultCancelled(String message) implements OfResult {}

    /** Where some tasks stand; none behind the last. */
    record TaskStates(List<TaskStatus> tasks) implements Report {}

    /** What the arbiter has for an asker. */
    record Coordinated(Reply reply) implements OfCluster {}

    record Pending(PendingTasks tasks) implements Report {}

    /**
     * The numbers and names of those of the tasks that the graph has.
     *
     * @param life as in {@link io.akkord.core.graph.GraphIncarnation}
     */
    record TaskKeys(long life, int[] tasks, List<String> keys) implements Report {}

    /** @param database identifies the journal's database and the present run of its server */
    record OutboxPlace(String schema, String database) implements OfOutbox {}

    /** @param possible whether the cluster has an outbox at all */
    record StartPending(boolean possible, boolean pending) implements OfOutbox {}

    /** @param id the id of the row, or 0 if there is none */
    record OutboxPart(long id, byte[] bytes, boolean last) implements OfOutbox {}
}
