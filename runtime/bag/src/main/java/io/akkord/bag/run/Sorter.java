package io.akkord.bag.run;

import io.akkord.bag.flow.Cursor;
import io.akkord.bag.flow.Scope;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A stable external merge sort within {@link Scope#memory()}. */
public final class Sorter {
    private final Comparator<Entry> order;
    private final Scope scope;
    private final List<Entry> held = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private long weight;

    public Sorter(Comparator<Entry> order, Scope scope) {
        this.order = order;
        this.scope = scope;
    }

    public void add(Entry entry) throws IOException {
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
    public Cursor<Entry> sorted() throws IOException {
        held.sort(order);
        runs.add(Run.of(held));
        return Merge.of(runs, order, scope);
    }
}
