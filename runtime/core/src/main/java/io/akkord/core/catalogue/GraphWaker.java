package io.akkord.core.catalogue;

import io.akkord.api.GraphId;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.await.ScheduleState;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.time.Timers;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Carries out what {@link GraphWakeUps} decides: it looks graphs up in the index, sets the alarm and wakes supervisors. */
final class GraphWaker {
    private final Set<String> open;
    private final Timers timers;
    private final CatalogueHost host;
    private final WakeAlarms alarms;
    private final GraphWakeUps wakeUps = new GraphWakeUps();
    private Predicate<String> isParked = graph -> false;

    /** @param open a live view of the open graphs */
    GraphWaker(Set<String> open, Timers timers, CatalogueHost host) {
        this.open = open;
        this.timers = timers;
        this.host = host;
        this.alarms = new WakeAlarms(timers, this::wake);
    }

    void start() {
        wakeUps.begin(open);
        lookUp();
    }

    /** A queued graph is passivated as if it were overdue, so it is woken unless the allocator is known to keep its place. */
    void leaveAlone(Predicate<String> isKeptByAllocator) {
        isParked = isKeptByAllocator;
    }

    void wakeNow(String graph) {
        stopped(graph);
        wake(graph);
    }

    void awake(String graph) {
        if (isParked.test(graph)) {
            return;
        }
        cancelAlarm(graph);
        wakeUps.awake(graph);
    }

    void stopped(String graph) {
        cancelAlarm(graph);
        wakeUps.asleep(graph);
    }

    /** An overdue graph is left to the next tick, because it might give the same answer again at once. */
    void passivated(String graph, long wakeMillis) {
        if (isParked.test(graph)) {
            return;
        }
        cancelAlarm(graph);
        wakeUps.later(graph, wakeMillis);
        if (wakeMillis > timers.wallMillis()) {
            setAlarm(graph);
        }
    }

    private void setAlarm(String graph) {
        if (open.contains(graph)) {
            wakeUps.wakeMillis(graph).ifPresent(millis -> alarms.add(graph, millis));
        }
    }

    private void cancelAlarm(String graph) {
        wakeUps.wakeMillis(graph).ifPresent(millis -> alarms.remove(graph, millis));
    }

    void eachSecond() {
        wakeUps.due(open, timers.wallMillis()).forEach(this::wake);
        lookUp();
    }

    private void lookUp() {
        List<String> graphs = wakeUps.toLookUp(isParked);
        if (!graphs.isEmpty()) {
            host.lookUp(graphs.stream().map(GraphId::new).toList(), entries -> lookedUp(graphs, entries));
        }
    }

    private void lookedUp(List<String> graphs, List<RestingGraph> entries) {
        graphs.forEach(this::cancelAlarm);
        wakeUps.lookedUp(entries.stream()
                .filter(entry -> !entry.status().state().isFinal() && !mayBeAhead(entry) && !entry.isQueued())
                .collect(Collectors.toMap(entry -> entry.status().id().value(), RestingGraph::wakeMillis)));
        graphs.forEach(this::setAlarm);
        wakeUps.takeQueued().forEach(this::wake);
        lookUp();
    }

    /** The alarm of a schedule that followed a clock which was ahead would ring too late, so the schedule is asked. */
    private boolean mayBeAhead(RestingGraph entry) {
        return entry.status()
                .attribute(AttributeKeys.PREVIOUS_DUE)
                .filter(due -> due.toEpochMilli() > timers.wallMillis() + ScheduleState.SETBACK_MILLIS)
                .isPresent();
    }

    private void wake(String graph) {
        if (open.contains(graph)) {
            host.tell(graph, new GraphCommand.WakeGraph(host.address()));
        }
    }
}
