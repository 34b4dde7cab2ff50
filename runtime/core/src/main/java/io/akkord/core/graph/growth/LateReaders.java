package io.akkord.core.graph.growth;

import io.akkord.core.collection.IntList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The late tasks by what they read, once for each time. An id stays in a list for a while after its task has got a number. */
final class LateReaders {

    /** The readers of a task that has a number, and how many of their reads are still open. */
    private static final class Held {
        final IntList ids = new IntList(2);
        int open;
    }

    private final Map<Long, IntList> waiting = new HashMap<>();
    private final Map<Integer, Held> held = new HashMap<>();

    /** A late task reads a {@link ValueSource}. */
    void add(long source, int id) {
        if (ValueSource.isKnown(source)) {
            Held readers = held.computeIfAbsent((int) source, any -> new Held());
            readers.ids.add(id);
            readers.open++;
        } else {
            waiting.computeIfAbsent(source, any -> new IntList(2)).add(id);
        }
    }

    /** A task that has a number has one late reader less. */
    void release(int task) {
        held.computeIfPresent(task, (same, readers) -> --readers.open == 0 ? null : readers);
    }

    /** Takes the readers of what was missing; null if there are none. */
    @Nullable
    IntList take(long missing) {
        return waiting.remove(missing);
    }

    /** These readers miss something else now. The shorter list goes behind the longer one, so that a long chain costs no more than what waits for its end. */
    void move(IntList readers, long missing) {
        waiting.merge(missing, readers, (one, other) -> {
            IntList longer = one.size() < other.size() ? other : one;
            Arrays.stream((longer == one ? other : one).toArray()).forEach(longer::add);
            return longer;
        });
    }

    IntStream of(long source) {
        Held known = ValueSource.isKnown(source) ? held.get((int) source) : null;
        IntList ids = known == null ? waiting.get(source) : known.ids;
        return ids == null ? IntStream.empty() : Arrays.stream(ids.toArray());
    }
}
