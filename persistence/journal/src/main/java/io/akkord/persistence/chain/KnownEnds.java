package io.akkord.persistence.chain;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where histories ended that entities of this process wrote to last: how they find out that a shared store has lost its end.
 * The latest ones are enough, as a store loses what came last. Safe for use by several threads.
 */
public final class KnownEnds {

    private static final int MOST = 10_000;
    private static final int MOST_RUNS = 32;

    /**
     * What a store does not have any more.
     *
     * @param first number of the first event that was lost
     * @param last number of the last one that is known to have been there
     */
    public record Loss(long first, long last) {
        @Override
        public String toString() {
            return first == last ? "event " + first : "events " + first + " to " + last;
        }
    }

    /** @param incarnations those of the history's latest runs, the last one first */
    private record End(long number, List<Long> incarnations) {}

    private final Map<String, End> ends = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, End> eldest) {
            return size() > MOST;
        }
    };

    /** The store has events up to this one. */
    synchronized void committed(String persistenceId, long number, long incarnation) {
        End known = ends.get(persistenceId);
        List<Long> runs = known == null || known.number() > number ? List.of() : known.incarnations();
        ends.put(
                persistenceId,
                new End(
                        number,
                        runs.contains(incarnation)
                                ? runs
                                : Stream.concat(Stream.of(incarnation), runs.stream())
                                        .limit(MOST_RUNS)
                                        .toList()));
    }

    /** Returns the persistence ids, the most recently used one last. */
    public synchronized List<String> histories() {
        return List.copyOf(ends.keySet());
    }

    /** Returns the last known number of a history, or 0. */
    public synchronized long numberOf(String persistenceId) {
        End known = ends.get(persistenceId);
        return known == null ? 0 : known.number();
    }

    /**
     * Replay has ended: what is missing of what was committed. It is told until the next commit. Another incarnation has lost nothing,
     * because its predecessor may have been deleted on another node, and the numbers begin anew then.
     */
    synchronized Optional<Loss> replayed(String persistenceId, long number, long incarnation) {
        End known = ends.get(persistenceId);
        if (known != null
                && known.number() > number
                && (incarnation == 0 || known.incarnations().contains(incarnation))) {
            return Optional.of(new Loss(number + 1, known.number()));
        }
        committed(persistenceId, number, incarnation);
        return Optional.empty();
    }

    /** The history was deleted on purpose. */
    public synchronized void forget(String persistenceId) {
        ends.remove(persistenceId);
    }
}
