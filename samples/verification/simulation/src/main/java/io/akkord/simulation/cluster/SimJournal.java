package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.name.NameRecord;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.InlineBatch;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.simulation.check.Fingerprint;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.JournalRules;
import io.akkord.simulation.check.Violation;
import io.akkord.simulation.engine.VirtualTime;
import io.akkord.simulation.scenario.Plan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The durable facts. Kept only if somebody may read them again. */
public final class SimJournal {

    private final List<GraphEvent> events = new ArrayList<>();
    private final JournalRules rules;
    private final Consumer<GraphEvent> watcher;
    private final VirtualTime time;
    private final Seams seams;
    private final boolean keeps;
    private final boolean hashes;
    /** How many of the events are deleted: each life begins behind them. */
    private int deleted;

    private Optional<NameRecord> name = Optional.empty();
    private boolean isPruned;

    /** @param watcher sees each fact before the rules do */
    SimJournal(JournalRules rules, Consumer<GraphEvent> watcher, VirtualTime time, Seams seams, Plan plan) {
        this.watcher = watcher;
        this.rules = rules;
        this.time = time;
        this.seams = seams;
        this.keeps = plan.checksAll() || !plan.isExact();
        this.hashes = plan.checksAll();
    }

    /** Makes the facts of one decision durable, all or none. */
    void commit(List<GraphEvent> more) {
        require(Invariant.NAME_PROTECTS, !isPruned, () -> "the graph runs a second time after it was pruned");
        for (GraphEvent event : seams.written(more)) {
            if (keeps) {
                events.add(event);
                cut(event);
            }
            if (hashes) {
                time.mix(Fingerprint.of(event));
            }
            watcher.accept(event);
            rules.accept(event, time.wallMillis());
        }
    }

    private void cut(GraphEvent event) {
        switch (event) {
            case GraphEvent.ResultsCarried carried
            when carried.cutBefore() > 0 -> deleted = (int) carried.cutBefore() - 1;
            case GraphEvent.GraphPruned _ -> deleted = events.size() - 1;
            case GraphEvent.ResultsCarried _,
                    GraphEvent.GraphRestated _,
                    GraphEvent.RunBegan _,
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
    }

    /** Replaces the history with the record of the graph's name, if there is one. */
    void prune(List<GraphEvent> pruning, Optional<NameRecord> kept) {
        require(Invariant.UNFINISHED_IS_KEPT, rules.outcome() != null, () -> "the graph is pruned before its end");
        commit(pruning);
        isPruned = true;
        name = kept;
        require(
                Invariant.NOTHING_IS_LEFT,
                !replay().view().isBegun(),
                () -> "the graph is still there after it was pruned");
    }

    public boolean isPruned() {
        return isPruned;
    }

    Optional<NameRecord> name() {
        return name;
    }

    /** Returns how many names were freed. */
    int expireName(long beforeMillis) {
        if (name.filter(kept -> kept.endedMillis() < beforeMillis).isEmpty()) {
            return 0;
        }
        name = Optional.empty();
        return 1;
    }

    public int size() {
        return events.size();
    }

    public GraphState replay() {
        GraphState state = new GraphState();
        seams.read(events.subList(deleted, events.size())).forEach(state::apply);
        return state;
    }

    /** The inline result of a task in the event of a number, from 1 on. */
    byte[] inline(int task, long number) {
        GraphEvent event = number > events.size() || number <= deleted ? null : events.get((int) number - 1);
        Map<Integer, byte[]> values = new HashMap<>();
        if (event != null) {
            InlineBatch.of(event).collect(Set.of(task), values);
        }
        byte[] found = values.get(task);
        if (found == null) {
            throw new Violation(
                    Invariant.REPLAY_EQUALS_LIVE,
                    "event " + number + " should have the result of task " + task + ": " + event,
                    null);
        }
        return found;
    }

    public JournalRules rules() {
        return rules;
    }

    public List<GraphEvent> events() {
        return events;
    }
}
