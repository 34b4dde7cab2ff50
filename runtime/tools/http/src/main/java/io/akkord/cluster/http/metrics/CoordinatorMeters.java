package io.akkord.cluster.http.metrics;

import io.akkord.actors.membership.LatestWorkers;
import io.akkord.actors.statistics.GraphMetrics;
import io.akkord.actors.statistics.Statistics;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.quota.Accounts;
import io.akkord.core.scaling.Demand;
import io.akkord.core.scaling.DesiredWorkers;
import io.akkord.core.supervisor.WorkSurvey;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The graphs that a coordinator supervises, and the workers that it knows. All are zero while it is in no cluster. */
final class CoordinatorMeters {
    private static final Map<String, ToIntFunction<WorkSurvey>> TASK_STATES = Map.of(
            "waiting", WorkSurvey::waiting,
            "ready", WorkSurvey::ready,
            "dispatched", WorkSurvey::dispatched,
            "completed", WorkSurvey::completed,
            "failed", WorkSurvey::failed);

    private final NodePlan plan;
    private final NodeStatus vitals;

    CoordinatorMeters(NodePlan plan, NodeStatus vitals) {
        this.plan = plan;
        this.vitals = vitals;
    }

    Statistics statistics() {
        return vitals.life().map(NodeStatus.Incarnation::statistics).orElseGet(Statistics::new);
    }

    private LatestWorkers workers() {
        return vitals.life().map(life -> life.runtime().workers()).orElseGet(LatestWorkers::new);
    }

    private Stream<GraphMetrics> graphs() {
        return statistics().graphs().stream();
    }

    void addTo(Meters meters) {
        addGraphs(meters);
        addTasks(meters);
        addWorkers(meters);
        plan.settings().access().users().byName().forEach((name, user) -> {
            addQuota(meters, name, "slots", user.quota().slots(), Accounts.Use::slots);
            addQuota(meters, name, "open_graphs", user.quota().openGraphs(), Accounts.Use::openGraphs);
            addQuota(meters, name, "stored_bytes", user.quota().storedBytes(), Accounts.Use::storedBytes);
        });
        meters.gauge(
                "akkord.longest.retry.seconds",
                "The longest time for which any task has been retrying.",
                () -> statistics().retries().longest(System.currentTimeMillis()).toSeconds());
        meters.gauge(
                "akkord.longest.pause.seconds",
                "The age of the oldest pause by an operator.",
                () -> statistics().pauses().longest(System.currentTimeMillis()).toSeconds());
        meters.counter("akkord.journal.failures", "Writes to the journal that have failed.", () ->
                (double) statistics().journal().failures());
    }

    private void addQuota(Meters meters, String user, String quota, long limit, ToLongFunction<Accounts.Use> used) {
        if (limit > 0) {
            meters.gauge(
                    "akkord.quota.used.ratio",
                    "The fraction of a user's quota that is in use.",
                    () -> (double) used.applyAsLong(statistics().quotaUse(user)) / limit,
                    "user",
                    user,
                    "quota",
                    quota);
        }
    }

    private void addGraphs(Meters meters) {
        String help = "Unfinished graphs that this coordinator supervises.";
        for (String state : GraphMetrics.words()) {
            meters.gauge(
                    "akkord.graphs",
                    help,
                    () -> graphs().filter(graph -> graph.word().equals(state)).count(),
                    "state",
                    Meters.word(state));
        }
        meters.gauge("akkord.graphs", help, () -> statistics().damagedGraphs(), "state", "damaged");
        meters.gauge(
                "akkord.open.graphs",
                "Unfinished graphs in the cluster's journal, including passivated graphs.",
                () -> statistics().openGraphs());
        for (GraphStatus.State end :
                List.of(GraphStatus.State.COMPLETED, GraphStatus.State.FAILED, GraphStatus.State.CANCELLED)) {
            meters.counter(
                    "akkord.graphs.ended",
                    "Graphs that have finished on this coordinator.",
                    () -> (double) statistics().ended(end),
                    "state",
                    Meters.word(end));
        }
    }

    private void addTasks(Meters meters) {
        TASK_STATES.forEach((state, count) -> meters.gauge(
                "akkord.tasks",
                "Tasks of the unfinished graphs that this coordinator supervises.",
                () -> graphs().mapToLong(graph -> count.applyAsInt(graph.tasks()))
                        .sum(),
                "state",
                state));
        for (Statistics.AttemptEnd end : Statistics.AttemptEnd.values()) {
            meters.counter(
                    "akkord.attempts",
                    "Task attempts by outcome.",
                    () -> (double) statistics().attempts(end),
                    "outcome",
                    Meters.word(end));
        }
    }

    private void addWorkers(Meters meters) {
        meters.gauge(
                "akkord.workers",
                "Workers that are registered.",
                () -> workers().get().workers().size());
        meters.gauge(
                "akkord.workers.excluded",
                "Workers that are excluded from an operation which they keep failing.",
                () -> workers().excluded());
        meters.counter("akkord.workers.lost", "Workers whose lease has expired.", () ->
                (double) workers().lost());
        meters.gauge(
                "akkord.expected.work.seconds",
                "Expected run time of all unfinished tasks.",
                () -> statistics().demands().stream()
                                .mapToDouble(Demand::workMicros)
                                .sum()
                        / 1e6);
        meters.gauge(
                "akkord.desired.workers",
                "Workers that the graphs of this coordinator could keep busy.",
                () -> DesiredWorkers.of(statistics().desiredSlots(DesiredWorkers.USUAL_TARGET), slotsEach()));
    }

    /** New workers are taken to be like those that there are, or else like one with the settings of this node. */
    private double slotsEach() {
        return workers().get().workers().stream()
                .mapToInt(WorkerInfo::slots)
                .average()
                .orElse(plan.settings().worker().slots());
    }
}
