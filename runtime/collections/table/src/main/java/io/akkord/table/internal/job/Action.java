package io.akkord.table.internal.job;

import io.akkord.table.schema.TableException;
import java.util.List;
import java.util.Optional;

/** What the attempts of a {@link Job} do. */
interface Action<R> {
    /** Resumes the graphs of an attempt, or starts them. */
    R carryOut(Attempt attempt);

    /** Whether an attempt whose main graph has completed must never be followed by another one of the same run. */
    boolean writes();

    /** Whether it leaves rows that others rely on, so that a repeated call is not meant to replace them. */
    default boolean lasts() {
        return true;
    }

    /** See {@link Destination#owns}. */
    boolean owns(String location);

    /** Returns the result of an attempt whose main graph has completed, but whose plan was pruned. */
    Optional<R> recover(Attempt attempt);

    /** Returns the attempt whose plans made the last result. */
    default Attempt originOf(Attempt attempt) {
        return attempt;
    }

    /** Describes what has happened to the output of the last result. */
    default List<String> lostOutput(Attempt attempt, R result) {
        return List.of();
    }

    /** Whether the output was committed although the attempt has failed. */
    default boolean hasCommitted(Attempt attempt) {
        return false;
    }

    /** See {@link Destination#startsAgainAfter}. */
    default boolean startsAgainAfter(TableException failure, int failures) {
        return false;
    }
}
