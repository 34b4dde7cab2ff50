package io.akkord.table.internal.job;

import io.akkord.api.Task;
import io.akkord.table.schema.TableException;
import java.util.List;

/**
 * The place that a {@link Job} writes to. Each attempt of the job begins a write of its own.
 *
 * <p>The commit of an earlier attempt may still be under way when a further one begins. The destination must therefore
 * ensure that at most one of them commits from then on. Either all writes of a run share the token of the first one, or each
 * commit fails if the destination has changed since its write began.
 *
 * @param <W> identifies a write, in well below 4 KiB so that it outlives the pruning of its graph
 * @param <R> the result of a commit
 */
public interface Destination<W, R> {
    /** Names the place in messages, without any secret. */
    String label();

    Class<W> writeType();

    /**
     * Returns the impure task that begins a write, before any input is listed.
     *
     * @param earlier the writes of the earlier attempts of this run, oldest first
     */
    Task<W> begin(List<W> earlier);

    /** Returns an impure task that finds out whether a write has committed. It fails if it cannot look. */
    Task<Commit<R>> commitOf(W write);

    /** Returns an impure task that finds out whether the output of a commit is still there. */
    Task<Boolean> isIntact(W write, R result);

    /**
     * Returns whether the job writes to an input, so that a change of that input is no news.
     *
     * @param location the absolute URL of a file, or of the directory of a Delta Lake or Iceberg table
     */
    boolean owns(String location);

    /**
     * Returns whether the same call makes a further attempt, as after a conflict with another writer. This also applies to a
     * job without a name.
     *
     * @param failures how many attempts have failed in this call, including this one
     */
    default boolean startsAgainAfter(TableException failure, int failures) {
        return false;
    }
}
