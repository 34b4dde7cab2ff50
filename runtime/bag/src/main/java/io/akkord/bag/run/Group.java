package io.akkord.bag.run;

import io.akkord.bag.flow.Cursor;
import io.akkord.bag.flow.Scope;
import java.io.IOException;
import java.util.AbstractSequentialList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;

/**
 * The records of one key: in memory up to {@link Scope#memory()}, the rest on disk until the task ends. Each pass decodes them anew, so
 * it sees nothing of what an earlier one did to them. It is a list so that it travels as one; users know it as a collection.
 */
public final class Group<T> extends AbstractSequentialList<T> {
    private final List<Run> runs = new ArrayList<>(2);
    private final Scope scope;
    private long size;

    public Group(Iterator<Entry> entries, Scope scope) throws IOException {
        this.scope = scope;
        List<Entry> held = new ArrayList<>();
        for (long weight = 0; weight < scope.memory() && entries.hasNext(); ) {
            Entry entry = counted(entries.next());
            held.add(entry);
            weight += entry.weight();
        }
        runs.add(Run.of(held));
        if (entries.hasNext()) {
            runs.add(Run.spill(Cursor.map(entries, this::counted), scope));
        }
    }

    private Entry counted(Entry entry) {
        size++;
        return entry;
    }

    private Iterator<Entry> entries() {
        return runs.size() == 1 ? runs.get(0).read() : Cursor.flatMap(runs.iterator(), Run::read);
    }

    @Override
    public Iterator<T> iterator() {
        return Cursor.map(entries(), entry -> scope.decode(entry.value()));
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
