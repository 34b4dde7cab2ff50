package io.akkord.simulation.sharing;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.GraphStatus;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.engine.SimRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What has really happened to the tasks of one graph. A task is ready once the journal has all its inputs. */
final class GraphLedger {

    /** A ready task that has never begun. */
    record Waiting(int task, Need need, long since) {}

    final String name;
    final Job job;
    final long submitted;

    /** By worker, the seconds in which it has passed this graph over since a task of the graph last began. */
    final Map<Integer, Integer> passedOver = new HashMap<>();

    private final Map<Integer, Waiting> waiting = new LinkedHashMap<>();
    private final List<SharingReport.Start> starts = new ArrayList<>();
    private final Map<Integer, List<Integer>> readers = new HashMap<>();
    private final int[] missingInputs;

    /** The workers of those tasks whose last try has neither failed nor lost its worker. */
    private final Map<Integer, Integer> validTries = new HashMap<>();

    private final Map<Integer, Long> lastStarts = new HashMap<>();
    private long longestRun;
    private int running;
    private long ended;
    private GraphStatus.State outcome = GraphStatus.State.RUNNING;

    GraphLedger(String name, Job job, long now) {
        this.name = name;
        this.job = job;
        this.submitted = now;
        this.missingInputs = new int[job.steps().size()];
        for (int task = 0; task < missingInputs.length; task++) {
            for (int input : job.steps().get(task).inputs()) {
                readers.computeIfAbsent(input, any -> new ArrayList<>()).add(task);
                missingInputs[task]++;
            }
            waitIfReady(task, now);
        }
    }

    private void waitIfReady(int task, long now) {
        if (missingInputs[task] == 0 && !lastStarts.containsKey(task)) {
            waiting.put(task, new Waiting(task, Need.of(job.steps().get(task).options()), now));
        }
    }

    void began(int task, int worker, long now) {
        Integer earlier = validTries.put(task, worker);
        require(
                Invariant.IMPURE_IS_ONCE,
                earlier == null || !job.steps().get(task).options().impure(),
                () -> "impure task " + task + " of " + name + " begins on worker-" + worker
                        + " after it began on worker-" + earlier);
        starts.add(new SharingReport.Start(task, worker, SharingReport.timeOf(now)));
        lastStarts.put(task, now);
        waiting.remove(task);
        passedOver.clear();
        running++;
    }

    void stopped(int task, boolean hasFailed, long now) {
        longestRun = Math.max(longestRun, now - lastStarts.getOrDefault(task, now));
        running--;
        if (hasFailed) {
            validTries.remove(task);
        }
    }

    void workerDied(int worker) {
        validTries.values().removeIf(each -> each == worker);
    }

    void recorded(int task, long now) {
        for (int reader : readers.getOrDefault(task, List.of())) {
            missingInputs[reader]--;
            waitIfReady(reader, now);
        }
    }

    void ended(GraphStatus.State state, long now) {
        outcome = state;
        ended = now;
    }

    /** Returns the tasks in the order in which they became ready. */
    Collection<Waiting> waiting() {
        return waiting.values();
    }

    /** Returns for how many seconds a fair share lets graphs of this total weight catch up with its longest task so far. */
    long secondsOwed(long totalWeight) {
        return longestRun / job.options().weight() / SimRandom.MILLI * totalWeight / 1000;
    }

    boolean awaitsLargeTask() {
        return waiting.values().stream().anyMatch(task -> task.need().isLarge());
    }

    boolean isRunning() {
        return running > 0;
    }

    SharingReport.Graph report() {
        return new SharingReport.Graph(
                job, SharingReport.timeOf(submitted), SharingReport.timeOf(ended), outcome, List.copyOf(starts));
    }

    @Override
    public String toString() {
        return name + " of " + job.owner() + " (" + job.options().sharding() + ") runs " + running
                + " tasks, and these are ready: " + waiting.keySet();
    }
}
