package io.akkord.execution.outbox;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/** The requests of one transaction to a session whose journal is in memory. They wait here for the commit. */
public final class TransactionActions {

    private final List<Runnable> actions = new ArrayList<>();
    private final IdentityHashMap<Object, Integer> savepoints = new IdentityHashMap<>();

    public void add(Runnable action) {
        actions.add(action);
    }

    public void savepoint(Object savepoint) {
        savepoints.put(savepoint, actions.size());
    }

    /** An unknown savepoint was set before the first request. */
    public void rollBackTo(Object savepoint) {
        actions.subList(savepoints.getOrDefault(savepoint, 0), actions.size()).clear();
    }

    void clear() {
        actions.clear();
        savepoints.clear();
    }

    /** Delivers the requests, and throws at the first refusal, so that a test notices it. */
    public void commit() {
        List<Runnable> committed = List.copyOf(actions);
        clear();
        committed.forEach(Runnable::run);
    }
}
