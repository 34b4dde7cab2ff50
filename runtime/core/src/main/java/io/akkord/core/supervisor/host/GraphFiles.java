package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.core.await.Given;
import io.akkord.core.protocol.ClientReply;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** The files of one graph in the checkpoint store. Answers may be given on any thread. */
public interface GraphFiles {
    /** Stores a large value that the graph was given. The supplier may take long, and may throw. */
    void put(int number, Supplier<byte[]> value, Consumer<StoreAnswer<Given>> answer);

    /** Takes a durable hold on a stored result of another graph. The value is empty if that file cannot be read. */
    void hold(
            int number, GraphId owner, ClientReply.ResultStored result, Consumer<StoreAnswer<Optional<Given>>> answer);

    void release(int number);

    /** Deletes the files with these numbers, after it has retired an incarnation unless that is 0. The answer is the incarnation. */
    void clear(long retiredLife, IntPredicate numbers, Consumer<StoreAnswer<Long>> answer);

    /**
     * Moves away the files of an earlier graph with this id.
     *
     * @return the answer if it is there at once; otherwise it is given to {@code later}
     */
    Optional<StoreAnswer<GraphId>> setAside(Consumer<StoreAnswer<GraphId>> later);
}
