package io.akkord.simulation.sharing;

import io.akkord.api.GraphStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * What came of a {@link SharingScenario}, in the scenario's times.
 *
 * @param graphs in the order of their submission
 * @param slotsJoined when each slot joined the cluster
 * @param retractions how often a worker gave a task back
 * @param messages all that were given to the network, including heartbeats and acknowledgements
 */
public record SharingReport(
        List<Graph> graphs,
        List<Duration> slotsJoined,
        long retractions,
        long passivations,
        long journalEvents,
        long messages) {

    /** The body of a task began. */
    public record Start(int task, int worker, Duration at) {}

    /** @param starts in the order of their times */
    public record Graph(Job job, Duration submitted, Duration ended, GraphStatus.State outcome, List<Start> starts) {

        public String owner() {
            return job.owner();
        }

        /** Returns the graph's end if no task began. */
        public Duration firstStart() {
            return starts.isEmpty() ? ended : starts.getFirst().at();
        }

        public Duration waited() {
            return firstStart().minus(submitted);
        }

        /** Returns the time from the submission to the end. */
        public Duration response() {
            return ended.minus(submitted);
        }

        public List<Start> startsOf(int task) {
            return starts.stream().filter(start -> start.task() == task).toList();
        }
    }

    static Duration timeOf(long virtualNanos) {
        return Duration.ofNanos(virtualNanos - SharingRun.START);
    }

    /** Returns what began on a worker, in the order of time. */
    public List<Start> startsOn(int worker) {
        return graphs.stream()
                .flatMap(graph -> graph.starts().stream())
                .filter(start -> start.worker() == worker)
                .sorted(Comparator.comparing(Start::at))
                .toList();
    }

    /** Returns the mean time from the submission of a graph to its first start. */
    public Duration meanWait() {
        return graphs.stream()
                .map(Graph::waited)
                .reduce(Duration.ZERO, Duration::plus)
                .dividedBy(graphs.size());
    }

    /**
     * Returns the mean wait of the same arrivals in one first-come queue without overhead. That queue ignores dependencies,
     * labels, resources and faults, so it is a yardstick only for independent tasks on healthy workers.
     */
    public Duration idealMeanWait() {
        PriorityQueue<Duration> free = new PriorityQueue<>(slotsJoined);
        Duration waits = Duration.ZERO;
        for (Graph graph : graphs) {
            waits = waits.plus(later(free.element(), graph.submitted()).minus(graph.submitted()));
            for (Job.Step step : graph.job().steps()) {
                free.add(later(free.remove(), graph.submitted()).plus(step.time()));
            }
        }
        return waits.dividedBy(graphs.size());
    }

    private static Duration later(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
