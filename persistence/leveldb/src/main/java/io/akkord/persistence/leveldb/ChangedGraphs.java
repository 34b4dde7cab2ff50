package io.akkord.persistence.leveldb;

import io.akkord.persistence.store.IndexChanges;
import io.akkord.persistence.store.IndexedState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Notes which graphs are written, once somebody has asked for that. For the journal's thread. */
final class ChangedGraphs {
    /** Beyond this the reader has probably gone. If it comes back, it gets all graphs. */
    private static final int MOST_NOTED = 50_000;

    private @Nullable Set<String> noted;

    void note(String key) {
        if (noted != null && noted.add(key) && noted.size() > MOST_NOTED) {
            noted = null;
        }
    }

    IndexChanges take(IndexKeys index, boolean fromStart) {
        Set<String> changed = fromStart ? null : noted;
        noted = new HashSet<>();
        List<String> kept = new ArrayList<>();
        List<String> gone = new ArrayList<>();
        if (changed == null) {
            index.states("", (key, state) -> state.equals(IndexedState.DELETED) || kept.add(key));
        } else {
            for (String key : changed) {
                (index.state(key).orElse(IndexedState.DELETED).equals(IndexedState.DELETED) ? gone : kept).add(key);
            }
        }
        return new IndexChanges(changed == null, kept, gone);
    }
}
