package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.core.await.Given;
import io.akkord.core.protocol.ClientReply;
import java.util.Map;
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

    /**
     * The deletion of the files of earlier runs.
     *
     * @param retiredLife the incarnation that is retired first, or 0
     * @param token the same for all supervisors of the present run, and never 0
     * @param isTakenOver whether a former supervisor may still be deleting, and must be stopped before the run stores anything
     */
    record Clearing(long retiredLife, IntPredicate numbers, long token, boolean isTakenOver) {}

    /** The answer is the token. */
    void clear(Clearing clearing, Consumer<StoreAnswer<Long>> answer);

    /**
     * Deletes all results of tasks except the recorded ones. A further run that was lost may have replaced those too.
     *
     * @param token as in {@link Clearing}
     */
    default void keepOnly(Map<Integer, Integer> digests, long token, Consumer<StoreAnswer<Long>> answer) {
        clear(
                new Clearing(
                        0,
                        number -> number < Given.FIRST_STORED
                                && (!digests.containsKey(number) || isReplaced(number, digests.get(number))),
                        token,
                        true),
                answer);
    }

    /**
     * Finds out whether the work of lost commits may have replaced a recorded result. Other bytes from the same branch are those of another
     * attempt of the same pure task. That is not known for the branch 0, which several runs share.
     */
    void isLostWork(int number, int digest, long branch, Consumer<StoreAnswer<Boolean>> answer);

    /** Whether a stored result has another digest. This blocks, so only the predicate of a {@link Clearing} may ask. */
    default boolean isReplaced(int number, int digest) {
        return false;
    }

    /**
     * Moves away the files of an earlier graph with this id.
     *
     * @return the answer if it is there at once; otherwise it is given to {@code later}
     */
    Optional<StoreAnswer<GraphId>> setAside(Consumer<StoreAnswer<GraphId>> later);
}
