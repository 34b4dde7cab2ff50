package io.akkord.actors.supervisor;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.api.GraphId;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.host.SupervisorMessage;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.persistence.chain.KnownEnds;
import io.akkord.persistence.store.GraphHistories;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the epochs of this node's supervisors that nobody ended, so that a node that was frozen or cut off can find
 * out that others have taken over its graphs. A supervisor that ends because its write was refused, and then finds a
 * later epoch of another node in the journal, must not begin a still later one: the graph would go back and forth until
 * the cluster has put this node out. It stands aside instead, for longer than that takes. Safe for use by several
 * threads.
 */
public final class SupersededEpochs {

    public static final Duration ASIDE = Duration.ofSeconds(30);

    private static final int MOST_ERASED = 4096;

    private final Map<String, Long> epochs = new ConcurrentHashMap<>();
    private final Map<String, Long> asideSince = new ConcurrentHashMap<>();
    /** Later epochs than those of this node's supervisors, as workers tell. */
    private final Map<String, Long> later = new ConcurrentHashMap<>();

    private final KnownEnds ends = new KnownEnds();

    private record Written(long epoch, long event) {}

    /** The last commits of the running graphs that this node has not given up. */
    private final Map<String, Written> written = new ConcurrentHashMap<>();

    /** The last epochs of the graphs that were deleted last, the oldest first. */
    private final Map<String, Long> erased = new LinkedHashMap<>();

    /** Where the journals ended that were written here. */
    public KnownEnds ends() {
        return ends;
    }

    /** A graph was deleted in this epoch. */
    synchronized void erased(String graph, long epoch) {
        erased.remove(graph);
        erased.put(graph, epoch);
        if (erased.size() > MOST_ERASED) {
            erased.remove(erased.keySet().iterator().next());
        }
    }

    /** A graph was pruned in this epoch, and its history may begin anew. */
    public void pruned(GraphId graph, long epoch) {
        erased(graph.value(), epoch);
        ends(graph.value());
        ends.forget(GraphHistories.idOf(graph));
    }

    /** The last epoch of a graph that was deleted here lately. */
    synchronized Optional<Long> erasedEpoch(String graph) {
        return Optional.ofNullable(erased.get(graph));
    }

    /** A worker has obeyed this epoch, which is not that of the supervisor that talks to it. */
    void heardOf(String graph, long epoch) {
        later.merge(graph, epoch, Math::max);
    }

    /** The last epoch that this node knows of, whatever the journal says; 0 if none. Forgets what was heard. */
    long latest(String graph) {
        Long heard = later.remove(graph);
        return Math.max(heard == null ? 0 : heard, epochs.getOrDefault(graph, 0L));
    }

    /** A supervisor on this node knows this epoch, which it replayed or began, to be the last. */
    public void lives(String graph, long epoch) {
        epochs.put(graph, epoch);
    }

    /** The supervisor on this node ends because it was told to: another may begin anywhere. */
    void ends(String graph) {
        epochs.remove(graph);
        written.remove(graph);
    }

    void wrote(String graph, GraphView state) {
        if (state.isEnded() || state.passivation().isPresent()) {
            written.remove(graph);
        } else {
            written.put(graph, new Written(state.epoch(), state.eventNumber()));
        }
    }

    /** Whether this node has supervised the graph until now, and a replay has found all its commits. */
    boolean isIntact(String graph, GraphView replayed) {
        Written last = written.get(graph);
        return last != null && last.epoch() == replayed.epoch() && last.event() <= replayed.eventNumber();
    }

    /**
     * Whether another node began a later epoch while a supervisor of this node had not ended; from then on the graph {@link
     * #isAside} for a while.
     *
     * @param recorded the last epoch in the journal
     */
    public boolean isSuperseded(String graph, long recorded) {
        Long own = epochs.remove(graph);
        boolean superseded = own != null && recorded > own;
        if (superseded) {
            written.remove(graph);
            asideSince.put(graph, System.nanoTime());
        }
        return superseded;
    }

    /** Whether this node leaves the graph to others now. */
    boolean isAside(String graph) {
        Long since = asideSince.get(graph);
        boolean aside = since != null && System.nanoTime() - since < ASIDE.toNanos();
        if (since != null && !aside) {
            asideSince.remove(graph);
        }
        return aside;
    }

    /** Answers nobody, so that everybody asks again, and elsewhere; after a while the next command tries anew. */
    static Behavior<GraphCommand> standingAside() {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(new SupervisorMessage.Expire(), ASIDE);
            return Behaviors.receiveMessage(
                    command -> command instanceof SupervisorMessage.Expire ? Behaviors.stopped() : Behaviors.same());
        });
    }
}
