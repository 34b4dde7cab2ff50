package io.akkord.core.catalogue;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.name.UserNames;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.space.RetentionPolicy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Asks the ended graphs that have expired to delete themselves, and asks again if one does not answer. The rate grows with the
 * backlog, which therefore stays bounded. Many graphs are asked at once, and share their writes.
 */
final class CataloguePruning {

    private static final int LEAST_A_SECOND = 64;
    /** The rate rises above the minimum if the backlog would otherwise take longer than this. */
    private static final int SECONDS_FOR_ALL = 16;

    private static final int SECONDS_FOR_AN_ANSWER = 30;
    private static final int SECONDS_BETWEEN_LOOKS = 10;

    private final CatalogueHost host;
    private final RetentionPolicy retention;
    /** When each graph was asked, in seconds since the catalogue started. */
    private final Map<String, Long> told = new HashMap<>();

    private final Set<String> staying = new HashSet<>();
    private final Deque<String> due = new ArrayDeque<>();
    private long seconds;
    private long awaitingRetry;
    /** The second of the last search for expired graphs, to which the two counters below refer. */
    private long looked;

    private int allowance;
    private int unanswered;

    private Runnable whenDone = () -> {};

    CataloguePruning(CatalogueHost host, RetentionPolicy retention) {
        this.host = host;
        this.retention = retention;
    }

    void gone(String graph) {
        staying.remove(graph);
        answered(graph);
    }

    private void answered(String graph) {
        Long at = told.remove(graph);
        if (at != null && at >= looked) {
            unanswered--;
        }
        tellNext();
    }

    /** The graph has not really ended, or is damaged, so this catalogue does not ask it again. */
    void stays(String graph) {
        staying.add(graph);
        answered(graph);
    }

    void eachSecond(CatalogueState state, long nowMillis) {
        seconds++;
        boolean tooMany = state.closed().size() - staying.size() - awaitingRetry
                > present(state).keepGraphs();
        if (tooMany || seconds % SECONDS_BETWEEN_LOOKS == 0) {
            look(state, nowMillis);
        }
    }

    private RetentionPolicy present(CatalogueState state) {
        return state.open().isEmpty() ? retention : retention.whileOthersRun();
    }

    /** Does not wait for the next second, and says when all graphs that it has told have answered. */
    void now(CatalogueState state, long nowMillis, Runnable done) {
        whenDone = done;
        look(state, nowMillis);
    }

    void all(CatalogueState state, long nowMillis) {
        look(state, nowMillis);
        allowance = Integer.MAX_VALUE;
        tellNext();
    }

    /** Finds the expired graphs, and asks the first of them. */
    private void look(CatalogueState state, long nowMillis) {
        told.values().removeIf(at -> seconds - at > SECONDS_FOR_AN_ANSWER);
        due.clear();
        List<RetentionPolicy.Ended> ended = ended(state, nowMillis);
        awaitingRetry = ended.stream()
                .filter(graph -> retention.awaitsRetry(graph, nowMillis))
                .count();
        present(state).expired(ended, nowMillis).stream()
                .filter(graph -> !staying.contains(graph) && !told.containsKey(graph))
                .forEach(due::add);
        looked = seconds;

        allowance = Math.max(LEAST_A_SECOND, due.size() / SECONDS_FOR_ALL);
        unanswered = 0;
        tellNext();
    }

    private void tellNext() {
        while (!due.isEmpty() && allowance > 0 && unanswered < Catalogue.PRUNING_BATCH) {
            String graph = due.remove();
            told.put(graph, seconds);
            allowance--;
            unanswered++;
            host.tell(graph, new GraphCommand.PruneGraph(host.address()));
        }
        if (told.isEmpty()) {
            whenDone.run();
        }
    }

    /**
     * Returns the graphs with times that increase in the order of their ends, even if clocks were set or differ between nodes.
     * A time in the future is replaced with the next one that is not.
     */
    private static List<RetentionPolicy.Ended> ended(CatalogueState state, long nowMillis) {
        List<String> ids = List.copyOf(state.closed().keySet());
        long[] times = new long[ids.size()];
        long next = nowMillis;
        for (int i = times.length - 1; i >= 0; i--) {
            long told = Objects.requireNonNull(state.closed().get(ids.get(i))).endedMillis();
            next = told > nowMillis ? next : told;
            times[i] = next;
        }
        List<RetentionPolicy.Ended> ended = new ArrayList<>();
        long latest = 0;
        for (int i = 0; i < times.length; i++) {
            latest = Math.max(latest + 1, times[i]);
            ended.add(new RetentionPolicy.Ended(
                    ids.get(i),
                    latest,
                    Objects.requireNonNull(state.closed().get(ids.get(i)))
                                    .outcome()
                                    .equals(GraphStatus.State.FAILED.name())
                            && UserNames.is(new GraphId(ids.get(i)), 0)));
        }
        return ended;
    }
}
