package io.akkord.execution.checkpoint;

import io.akkord.api.GraphId;
import io.akkord.core.await.Given;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The large values that one graph was {@link Given}, as files beside its results. Safe for use by several threads. */
public record GivenValues(CheckpointStore store, GraphId graph) {

    private static final Logger LOG = LoggerFactory.getLogger(GivenValues.class);

    /**
     * Stores a value durably.
     *
     * @throws CheckpointException if that fails
     */
    public Given put(int number, byte[] encoded) {
        return Given.inStore(number, store.store(graph, number, encoded));
    }

    /**
     * Takes a durable hold on a stored result of another graph: a hard link, or a copy where there can be none.
     *
     * @return empty if the result with this digest is not there
     * @throws CheckpointException if nothing can be written
     */
    public Optional<Given> hold(int number, GraphId owner, int task, int digest) {
        ResultFolder own = store.folderOf(graph);
        if (!own.files().link(store.folderOf(owner).fileOf(task), own.fileOf(number))) {
            store.read(owner, task).ifPresent(encoded -> put(number, encoded));
        }
        return own.header(number)
                .filter(header -> header.digest() == digest)
                .map(header -> Given.inStore(number, digest));
    }

    /** What cannot be deleted now goes with the graph. */
    public void release(int number) {
        ResultFolder own = store.folderOf(graph);
        try {
            own.files().delete(own.fileOf(number));
        } catch (IOException | StoreAwayException e) {
            LOG.warn("{} stays until its graph is deleted: {}", store.placeOf(graph, number), e.toString());
        }
    }
}
