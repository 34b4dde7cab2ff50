package io.akkord.actors.catalogue;

import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.index.GraphPruner;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.supervisor.Supervisors;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.name.UserNames;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.persistence.catalogue.CatalogueState;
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
 * Has graphs deleted that have ended and need not be kept. The more there are, the more are deleted in a second, since
 * otherwise they would grow in number for ever. With an index many are asked at once, so that they share their writes.
 * Without one they go almost one after the other, since graphs that run feel it. Each is told again if it does not
 * answer. For the catalogue's thread.
 */
final class CataloguePruning {

    private static final int AT_A_TIME = 2;
    private static final int LEAST_A_SECOND = 64;
    /** More than the least are deleted a second if it would take longer than this to delete all. */
    private static final int SECONDS_FOR_ALL = 16;

    private static final int SECONDS_FOR_AN_ANSWER = 30;
    private static final int SECONDS_BETWEEN_LOOKS = 10;

    private final ActorContext<CatalogueCommand> context;
    private final RetentionPolicy retention;
    /** When each graph was told, in seconds of this life. */
    private final Map<String, Long> told = new HashMap<>();

    private final Set<String> staying = new HashSet<>();
    private final Deque<String> due = new ArrayDeque<>();
    private long seconds;
    private long awaitingRetry;
    /** When it was last seen what is due, how many more may be told since, and how many of those that were have not answered. */
    private long looked;

    private int allowance;
    private int unanswered;
    private int atATime = AT_A_TIME;

    private Runnable whenDone = () -> {};

    CataloguePruning(ActorContext<CatalogueCommand> context, RetentionPolicy retention) {
        this.context = context;
        this.retention = retention;
    }

    /** The graph has answered. */
    void answered(String graph) {
        Long at = told.remove(graph);
        if (at != null && at >= looked) {
            unanswered--;
        }
        tellNext();
    }

    /** The graph has not really ended, or is damaged: it is left alone for this life of the catalogue. */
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

    /** Finds out what is due, and begins with it. */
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
        atATime = state.isIndexed() ? GraphPruner.BATCH : AT_A_TIME;
        allowance = Math.max(LEAST_A_SECOND, due.size() / SECONDS_FOR_ALL);
        unanswered = 0;
        tellNext();
    }

    private void tellNext() {
        while (!due.isEmpty() && allowance > 0 && unanswered < atATime) {
            String graph = due.remove();
            told.put(graph, seconds);
            allowance--;
            unanswered++;
            Supervisors.get(context.getSystem())
                    .tell(graph, new GraphCommand.PruneGraph(ActorRecipient.of(context.getSelf())));
        }
        if (told.isEmpty()) {
            whenDone.run();
        }
    }

    /**
     * In the order in which they ended, whatever clocks said that were set or that differ between nodes. An end in the future was
     * before the next one that is not.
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
