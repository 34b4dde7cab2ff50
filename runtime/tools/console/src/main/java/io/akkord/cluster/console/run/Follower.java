package io.akkord.cluster.console.run;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.store.HistoryChangedException;
import java.util.Optional;
import java.util.function.Function;

/** Keeps the {@link Run} of one graph up with its source. One thread reads on, while any number look at what there is. */
public final class Follower {

    private static final int MOST_BEGINNINGS = 4;

    private final GraphSource source;
    private final GraphId id;
    private final long mostBytes;
    private GraphSource.Feed feed;
    private Run run;
    private volatile Optional<Damage> damage = Optional.empty();
    private volatile long movedNanos = System.nanoTime();

    /** @param mostBytes of the heap that the graph may take */
    public Follower(GraphSource source, GraphId id, long mostBytes) {
        this.mostBytes = mostBytes;
        this.source = source;
        this.id = id;
        this.feed = source.follow(id);
        this.run = new Run(id, source.measured());
    }

    /**
     * Returns when all is read that there was at the call.
     *
     * @throws SettingsException if the graph is too large
     */
    public void readOn() {
        movedNanos = System.nanoTime();
        for (int beginnings = 1; ; beginnings++) {
            try {
                damage = feed.readOn(this::add);
                return;
            } catch (HistoryChangedException changed) {
                beginAnew();
                if (beginnings == MOST_BEGINNINGS) {
                    throw changed;
                }
            }
        }
    }

    private synchronized void beginAnew() {
        feed = source.follow(id);
        run = new Run(id, source.measured());
    }

    /** After a deletion the id is another graph's, and a further run is shown alone. */
    private synchronized void add(StoredEvent<GraphEvent> stored) {
        switch (stored.event()) {
            case GraphEvent.GraphPruned _, GraphEvent.RunBegan _ -> run = new Run(id, source.measured());
            case GraphEvent.ResultsCarried _,
                    GraphEvent.GraphRestated _,
                    GraphEvent.RunRequested _,
                    GraphEvent.RunInherited _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfAttempt _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _ -> {}
        }
        run.add(stored);
        if (run.bytes() > mostBytes) {
            beginAnew();
            throw new SettingsException("graph " + id + " needs more than the " + HumanFormat.bytes(mostBytes)
                    + " that this console may use; run \"akkord console\" with a larger -Xmx in AKKORD_JAVA_OPTS");
        }
        movedNanos = System.nanoTime();
    }

    /** @throws GraphNotFoundException if nothing of the graph was read */
    public synchronized <T> T look(Function<Run, T> question) {
        if (run.isEmpty()) {
            throw new GraphNotFoundException(damage.map(Damage::message)
                    .orElse("the journal has no events of graph " + id
                            + ": it was deleted, never submitted, or has the durability"
                            + " none; \"akkord journal list\" shows the graphs"));
        }
        return question.apply(run);
    }

    /** Why there are not more events. */
    public Optional<Damage> damage() {
        return damage;
    }

    /** Since reading last began or gave an event. */
    long silentNanos() {
        return System.nanoTime() - movedNanos;
    }

    synchronized long bytes() {
        return run.bytes();
    }

    synchronized boolean isEmpty() {
        return run.isEmpty();
    }
}
