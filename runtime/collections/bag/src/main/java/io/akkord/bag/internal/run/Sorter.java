package io.akkord.bag.internal.run;

import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A stable external merge sort within {@link StageScope#memory()}. */
public final class Sorter {
    private final Comparator<RunEntry> order;
    private final StageScope scope;
    private final List<RunEntry> held = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private long weight;

    public Sorter(Comparator<RunEntry> order, StageScope scope) {
        this.order = order;
        this.scope = scope;
    }

    public void add(RunEntry entry) throws IOException {
        held.add(entry);
        weight += entry.weight();
        if (weight > scope.memory()) {
            held.sort(order);
            runs.add(Run.spill(held.iterator(), scope));
            held.clear();
            weight = 0;
        }
    }

    /** All that was added; to be called once. */
    public Feed<RunEntry> sorted() throws IOException {
        held.sort(order);
        runs.add(Run.of(held));
        return RunMerge.of(runs, order, scope);
    }
}
