package io.akkord.samples.drill;

import io.akkord.api.AkkordException;
import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * A candidate that leaves a trace whenever a training reads its rows. So the witness sees the trainings themselves, whatever the search
 * says of them.
 *
 * @param allRows of the search; the share that it is given tells the round
 */
public record Witnessed(int candidate, Learner learner, long allRows, Trace trace) implements Learner {
    static final int FACTOR = 3;

    private static final int ROUND = 1_000_000;

    /** @param fromEnd 0 for the winner's training on all rows, 1 for the last round, and so on */
    static int number(int candidate, int fromEnd) {
        return fromEnd * ROUND + candidate;
    }

    @Override
    public Task<Model> fit(Dataset data) {
        int fromEnd = 0;
        for (long rows = data.count(); rows < allRows; rows *= FACTOR) {
            fromEnd++;
        }
        return learner.fit(data.with(new Reading(data.layout(), number(candidate, fromEnd), trace)));
    }

    /** Changes no row. */
    public record Reading(Layout layout, int number, Trace trace) implements Transform {
        @Override
        public Rows apply(Rows rows) {
            try {
                trace.leave(number);
                return rows;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AkkordException("the training was interrupted", e);
            }
        }
    }
}
