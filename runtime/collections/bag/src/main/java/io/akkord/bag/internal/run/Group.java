package io.akkord.bag.internal.run;

import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import java.io.IOException;
import java.util.AbstractSequentialList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;

/**
 * The records of one key: in memory up to {@link StageScope#memory()}, the rest on disk until the task ends. Each pass decodes them anew, so
 * it sees nothing of what an earlier one did to them. It is a list so that it travels as one; users know it as a collection.
 */
public final class Group<T> extends AbstractSequentialList<T> {
    private final List<Run> runs = new ArrayList<>(2);
    private final StageScope scope;
    private long size;

    public Group(Iterator<RunEntry> entries, StageScope scope) throws IOException {
        this.scope = scope;
        List<RunEntry> held = new ArrayList<>();
        for (long weight = 0; weight < scope.memory() && entries.hasNext(); ) {
            RunEntry entry = counted(entries.next());
            held.add(entry);
            weight += entry.weight();
        }
        runs.add(Run.of(held));
        if (entries.hasNext()) {
            runs.add(Run.spill(Feed.map(entries, this::counted), scope));
        }
    }

    private RunEntry counted(RunEntry entry) {
        size++;
        return entry;
    }

    private Iterator<RunEntry> entries() {
        return runs.size() == 1 ? runs.getFirst().read() : Feed.flatMap(runs.iterator(), Run::read);
    }

    @Override
    public Iterator<T> iterator() {
        return Feed.map(entries(), entry -> scope.decode(entry.value()));
    }

    /** Going backwards takes all records in memory. */
    @Override
    public ListIterator<T> listIterator(int index) {
        return stream().toList().listIterator(index);
    }

    @Override
    public boolean isEmpty() {
        return size == 0;
    }

    @Override
    public int size() {
        return Math.toIntExact(size);
    }
}
