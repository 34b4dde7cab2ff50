package io.akkord.table.internal.query;

import io.akkord.api.internal.TaskLocals;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One action, with all its plans and attempts. Values that each query draws anew may be read by only one action, because the
 * results of two could be paired by their positions.
 */
public final class Reading {
    private static final ScopedValue<Reading> CURRENT = TaskLocals.newScopedValue();

    /** Equal for all calls of a named job, which has one result. */
    private final Object identity;

    private final List<Seed> claimed = new ArrayList<>();

    private Reading(Object identity) {
        this.identity = identity;
    }

    /** Runs an action, unless it is part of another. One that fails has read nothing. */
    public static <R> R of(Runner runner, Supplier<R> action) {
        if (TaskLocals.valueOf(CURRENT) != null) {
            return action.get();
        }
        Reading reading = new Reading(runner.name().<Object>map(name -> name).orElseGet(Object::new));
        try {
            return ScopedValue.where(CURRENT, reading).call(action::get);
        } catch (RuntimeException failure) {
            reading.claimed.forEach(seed -> seed.reader().set(null));
            throw failure;
        }
    }

    /**
     * Notes that the current action runs a query.
     *
     * @param mayRepeat whether the caller gets the query's tasks, and may compute them several times
     */
    static void claim(Query query, boolean mayRepeat) {
        Optional.ofNullable(TaskLocals.valueOf(CURRENT))
                .ifPresent(reading -> query.unrepeatable().forEach(draw -> reading.claim(draw, mayRepeat)));
    }

    private void claim(Unrepeatable draw, boolean mayRepeat) {
        if (mayRepeat) {
            throw refusal(draw, "each computation of the converted rows would get other values");
        }
        if (draw.evaluations() > 1) {
            throw refusal(draw, "this query would compute it several times with different values");
        }
        Object first = draw.seed().reader().compareAndExchange(null, identity);
        if (first == null) {
            claimed.add(draw.seed());
        } else if (!first.equals(identity)) {
            throw refusal(draw, "this action would get other values than the one that has read it before");
        }
    }

    private static TableException refusal(Unrepeatable draw, String consequence) {
        return new TableException("a table " + draw.chance().cause() + ", so " + consequence
                + "; call cache() on that table and use the result, or create the table again for new values");
    }

    /**
     * A select whose values the stages of a plan leave to chance.
     *
     * @param evaluations in how many separately planned parts of the query it occurs
     */
    record Unrepeatable(Seed seed, Chance chance, int evaluations) {}
}
