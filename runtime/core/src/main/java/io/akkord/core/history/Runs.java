package io.akkord.core.history;

import io.akkord.core.collection.IntHeap;
import io.akkord.core.collection.IntList;
import io.akkord.core.collection.LongList;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** When and where the bodies of a graph ran whose completions are recorded, and what else befell it. About 40 bytes a run. */
public final class Runs {

    /**
     * One run of a body; times are microseconds, by its worker's clock since 1970.
     *
     * @param lane the lowest of its worker that was free when it began. The journal does not say which slot it had
     * @param event that has recorded it
     */
    public record Run(int task, int worker, int lane, long startMicros, int runMicros, int waitMicros, long event) {

        public long endMicros() {
            return startMicros + runMicros;
        }
    }

    /**
     * Something that took no time.
     *
     * @param subject the task that failed, the worker that was lost, or the epoch that began
     */
    public record Mark(Kind kind, int subject, long wallMillis, long event) {

        public enum Kind {
            TASK_FAILED,
            TRY_FAILED,
            WORKER_LOST,
            EPOCH_BEGAN
        }
    }

    private final IntList tasks = new IntList();
    private final IntList workers = new IntList();
    private final LongList starts = new LongList();
    private final IntList lengths = new IntList();
    private final IntList waits = new IntList();
    private final LongList events = new LongList();
    private final List<Mark> marks = new ArrayList<>();
    private final Map<Integer, List<Long>> freeFrom = new TreeMap<>();
    private final LongSummaryStatistics times = new LongSummaryStatistics();
    private int[] byStart = {};
    private int[] lanes = {};

    Runs() {}

    void accept(long number, long wallMillis, GraphEvent event) {
        switch (event) {
            case GraphEvent.TasksCompleted completed -> add(completed.workers(), completed.completions(), number);
            case GraphEvent.ResultsRecomputed recomputed -> add(recomputed.workers(), recomputed.completions(), number);
            case GraphEvent.TaskFailed failed ->
                marks.add(new Mark(Mark.Kind.TASK_FAILED, failed.task(), wallMillis, number));
            case GraphEvent.RetryScheduled retry -> {
                marks.add(new Mark(Mark.Kind.TRY_FAILED, retry.task(), wallMillis, number));
                times.accept(wallMillis * 1000);
            }
            case GraphEvent.WorkerLost(var worker, var _, var _) ->
                marks.add(new Mark(Mark.Kind.WORKER_LOST, worker, wallMillis, number));
            case GraphEvent.EpochStarted(var epoch, var _, var _)
            when epoch > 1 -> marks.add(new Mark(Mark.Kind.EPOCH_BEGAN, Math.toIntExact(epoch), wallMillis, number));
            case GraphEvent.EpochStarted _,
                    GraphEvent.EventsLost _,
                    GraphEvent.TimelineEntered _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.ResultsMissing _,
                    GraphEvent.ResultsAdopted _,
                    GraphEvent.WorkerSeen _,
                    GraphEvent.WorkerAdopted _,
                    GraphEvent.ExecutingDied _,
                    GraphEvent.WorkerLeaving _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    private void add(int[] by, Completions columns, long event) {
        for (int row = 0; row < columns.count(); row++) {
            tasks.add(columns.tasks()[row]);
            workers.add(by[row]);
            starts.add(columns.startMicros()[row]);
            lengths.add(columns.runMicros()[row]);
            waits.add(columns.waitMicros()[row]);
            events.add(event);
            times.accept(columns.startMicros()[row]);
            times.accept(columns.startMicros()[row] + columns.runMicros()[row]);
        }
    }

    /** The start of the first run, or an earlier failed try; 0 if there is neither. */
    public long firstMicros() {
        return times.getCount() == 0 ? 0 : times.getMin();
    }

    /** The end of the last run, or a later failed try; 0 if there is neither. */
    public long lastMicros() {
        return times.getCount() == 0 ? 0 : times.getMax();
    }

    public List<Mark> marks() {
        return List.copyOf(marks);
    }

    /** In the order of their starts. */
    public void forEach(Consumer<Run> each) {
        arrange();
        for (int row : byStart) {
            each.accept(new Run(
                    tasks.get(row),
                    workers.get(row),
                    lanes[row],
                    starts.get(row),
                    lengths.get(row),
                    waits.get(row),
                    events.get(row)));
        }
    }

    /** How many each worker has that ran something, in the order of their numbers. */
    public Map<Integer, Integer> lanes() {
        arrange();
        Map<Integer, Integer> counts = new TreeMap<>();
        freeFrom.forEach((worker, own) -> counts.put(worker, own.size()));
        return counts;
    }

    /** Anew after runs were added: one that is recorded late may have begun first. */
    private void arrange() {
        if (byStart.length == tasks.size()) {
            return;
        }
        IntHeap heap = new IntHeap((a, b) -> starts.get(a) != starts.get(b) ? starts.get(a) < starts.get(b) : a < b);
        IntStream.range(0, tasks.size()).forEach(heap::add);
        byStart =
                IntStream.range(0, tasks.size()).map(any -> heap.removeFirst()).toArray();
        lanes = new int[byStart.length];
        freeFrom.clear();
        for (int row : byStart) {
            lanes[row] = take(freeFrom.computeIfAbsent(workers.get(row), first -> new ArrayList<>()), row);
        }
    }

    private int take(List<Long> free, int row) {
        int lane = 0;
        while (lane < free.size() && free.get(lane) > starts.get(row)) {
            lane++;
        }
        if (lane == free.size()) {
            free.add(0L);
        }
        free.set(lane, starts.get(row) + lengths.get(row));
        return lane;
    }
}
