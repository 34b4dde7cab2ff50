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

    /** The part with this index is wanted next; a very large one if the graph needs no more. */
    record PartTaken(int next) implements ClientReply {}

    /** Those of a program's files that the cluster lacks. */
    record CodeWanted(List<String> hashes) implements ClientReply {}

    /** The journal holds what was asked for. */
    record Accepted(GraphStatus status) implements ClientReply {}

    /** What was asked for cannot be; nothing has changed. */
    record Refused(String message, Attributes attributes) implements ClientReply {
        public Refused(String message) {
            this(message, Attributes.NONE);
        }
    }

    record Status(GraphStatus status) implements ClientReply {}

    record Described(GraphSummary summary) implements ClientReply {}

    /** @param code of the program that submitted the graph; empty if there is no such graph */
    record Program(Optional<ProgramCode> code) implements ClientReply {}

    record Listed(ListedGraph graph) implements ClientReply {}

    /**
     * A page of the names of the graph's outputs.
     *
     * @param total how many there are in all
     * @param names those from the index that was asked for on; empty behind the last
     */
    record Outputs(int total, List<String> names) implements ClientReply {}

    /** The result itself, encoded. */
    record ResultInline(byte[] value) implements ClientReply {}

    /** The result is to be fetched from a transfer server. */
    record ResultAt(String host, int port, String graph, int task) implements ClientReply {}

    /** The result is in the checkpoint store, with this CRC32C. */
    record ResultStored(int task, int digest) implements ClientReply {}

    /** Nothing of the graph is there. */
    record Deleted() implements ClientReply {}

    /** The task failed, and so did what depends on it. */
    record ResultFailed(String key, String node, int attempt, List<String> inputs, Failure failure)
            implements ClientReply {}

    /** There is no such result, or it was released. */
    record ResultMissing(String message) implements ClientReply {}

    /** What the journal tells of a task. */
    record Explained(Explanation explanation) implements ClientReply {}

    /** The journal of the graph is damaged. */
    record Damaged(String message) implements ClientReply {

        /** All that can be said of such a graph: its counts cannot be trusted. */
        public GraphStatus asStatus(GraphId id) {
            return new GraphStatus(id, GraphStatus.State.DAMAGED, 0, 0, 0, 0, 0, 0, 0, 0, Optional.of(message));
        }
    }

    /** A node is there, was asked to leave, and is about to. */
    record NodeLeaves(String node) implements ClientReply {}

    /** There is no node of that name; those that there are. */
    record NodeUnknown(List<String> nodes) implements ClientReply {}

    /** Every graph that the catalogue knows. */
    record Graphs(List<GraphStatus> graphs) implements ClientReply {}

    /** A page of ids in ascending order; empty behind the last. */
    record GraphIds(List<String> ids) implements ClientReply {}

    /** The task was cancelled, or skipped because another one was. */
    record ResultCancelled(String message) implements ClientReply {}

    /** Where some tasks stand; none behind the last. */
    record TaskStates(List<TaskStatus> tasks) implements ClientReply {}

    /** What the arbiter has for an asker. */
    record Coordinated(Reply reply) implements ClientReply {}

    record Pending(PendingTasks tasks) implements ClientReply {}

    /**
     * The numbers and names of those of the tasks that the graph has.
     *
     * @param life as in {@link io.akkord.core.graph.GraphIncarnation}
     */
    record TaskKeys(long life, int[] tasks, List<String> keys) implements ClientReply {}

    /** @param database identifies the journal's database and the present run of its server */
    record OutboxPlace(String schema, String database) implements ClientReply {}

    /** @param possible whether the cluster has an outbox at all */
    record StartPending(boolean possible, boolean pending) implements ClientReply {}

    /** @param id the id of the row, or 0 if there is none */
    record OutboxPart(long id, byte[] bytes, boolean last) implements ClientReply {}
}
