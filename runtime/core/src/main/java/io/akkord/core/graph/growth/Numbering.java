package io.akkord.core.graph.growth;

import io.akkord.core.collection.IntColumn;
import io.akkord.core.collection.IntList;
import io.akkord.core.collection.LongList;
import io.akkord.core.graph.CompiledGraph;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Gives each task of a growing graph its number as soon as all that it reads has one, and keeps those that wait for that. */
final class Numbering {

    private final CompiledGraph graph;
    private final CallTable calls;
    private final MergedTasks merged;
    private final BitSet growers = new BitSet();
    /** What stands for the results of growing tasks, as {@link ValueSource}s. */
    private final Map<Integer, Long> standIns = new HashMap<>();

    private final Map<Integer, LateTask> late = new HashMap<>();
    /** Numbers of those that were late, by the ids that they had; -1 for those that still are. */
    private final IntColumn placed = new IntColumn();

    private final LateReaders readers = new LateReaders();

    final Constituents constituents = new Constituents();

    /** Where the results of clean-ups come from, by the ids of their cancelled choices. */
    private final Map<Integer, Long> cleanUps = new HashMap<>();

    private final Map<String, Integer> lateNames = new HashMap<>();
    /** Ids of the late tasks that the last growth gave numbers. */
    private final IntList lastPlaced = new IntList();

    Numbering(CompiledGraph graph, CallTable calls, MergedTasks merged) {
        this.merged = merged;
        this.graph = graph;
        this.calls = calls;
    }

    boolean grows(int task) {
        return growers.get(task);
    }

    /** Whether a task or an output of this name waits for its number. */
    boolean isLate(String name) {
        return lateNames.containsKey(name);
    }

    /** The number of a task itself, also if it grows; -1 while it is late. */
    int numberOf(long source) {
        return ValueSource.isKnown(source) ? (int) source : placed.get(ValueSource.number(source));
    }

    /** An equal task was merged into one that the graph has. */
    void markMerged(long source) {
        if (numberOf(source) < 0) {
            Objects.requireNonNull(late.get(ValueSource.number(source))).merged = true;
        } else {
            merged.mark(numberOf(source));
        }
    }

    /** A task has returned others, of which this one stands for its result. */
    void standIn(int task, long source, SegmentDraft draft) {
        standIns.put(task, source);
        constituents.add(task, source);
        settle(ValueSource.growthOf(task), draft);
    }

    /** Gives a task its number, or has it wait; where its result comes from. */
    long add(LateTask task, SegmentDraft draft) {
        int id = placed.size();
        int missing = 0;
        for (long input : task.inputs) {
            missing += ValueSource.isKnown(follow(input)) ? 0 : 1;
        }
        task.missing = missing;
        if (task.missing == 0 && task.choice == null) {
            return place(task, draft);
        }
        placed.add(-1);
        late.put(id, task);
        for (long input : task.inputs) {
            read(follow(input), id, draft);
        }
        if (task.name != null) {
            lateNames.putIfAbsent(task.name, id);
        }
        return ValueSource.late(id);
    }

    private void read(long source, int id, SegmentDraft draft) {
        readers.add(source, id);
        if (ValueSource.isKnown(source)) {
            draft.held().add((int) source);
        }
    }

    /** Makes a choice. A clean-up stands beside its cancelled choice, whose readers never get a value. */
    void decide(Decided decision, SegmentDraft draft) {
        int id = ~decision.vertex();
        LateTask choice = late.get(id);
        if (choice == null || choice.choice == null) {
            throw new IllegalArgumentException("the graph has no open choice " + id);
        }
        LateTask task = choice.decided(decision, choice.choice);
        choice.choice = null;
        if (decision.input() == Decided.CANCELLED) {
            choice.missing++;
            lastPlaced.clear();
            long source = place(task, draft);
            cleanUps.put(id, source);
            add(LateTask.output(source, null, CallTable.NONE), draft);
        } else {
            placeLate(id, choice, task, draft);
            settle(ValueSource.late(id), draft);
        }
    }

    private void placeLate(int id, LateTask waited, LateTask task, SegmentDraft draft) {
        late.remove(id);
        if (waited.name != null) {
            lateNames.remove(waited.name);
        }
        placed.set(id, place(task, draft));
        if (task != waited) {
            constituents.add(placed.get(id), waited.inputs);
        }
        Arrays.stream(waited.inputs)
                .map(this::follow)
                .filter(ValueSource::isKnown)
                .forEach(input -> {
                    draft.letGo().add((int) input);
                    readers.release((int) input);
                });
    }

    private int place(LateTask task, SegmentDraft draft) {
        int[] inputs = new int[task.inputs.length];
        Arrays.setAll(inputs, at -> (int) follow(task.inputs[at]));
        if (task.isOutput()) {
            if (task.name == null) {
                if (task.call != CallTable.NONE) {
                    calls.setAnswer(task.call, inputs[0]);
                }
                draft.answers().add(inputs[0]);
            } else {
                draft.output(task.name, inputs[0]);
            }
            return inputs[0];
        }
        int number = draft.task(task, inputs);
        merged.add(number, task.parent, task.merged);
        LongList replaced = new LongList();
        for (long input : task.inputs) {
            if (follow(input) != input) {
                replaced.add(input);
            }
        }
        constituents.add(number, replaced.toArray());
        growers.set(number, draft.kind(task.operation, graph).grows());
        if (task.call != CallTable.NONE) {
            calls.addTask(task.call, number);
        }
        return number;
    }

    /** Something is known that was not: what waited for nothing else gets its number, and so on. */
    private void settle(long first, SegmentDraft draft) {
        lastPlaced.clear();
        Deque<Long> changed = new ArrayDeque<>(List.of(first));
        while (!changed.isEmpty()) {
            long source = changed.remove();
            IntList waiters = readers.take(source);
            if (waiters == null) {
                continue;
            }
            long now = follow(source);
            if (!ValueSource.isKnown(now)) {
                readers.move(waiters, now);
                continue;
            }
            for (int i = 0; i < waiters.size(); i++) {
                int id = waiters.get(i);
                LateTask task = late.get(id);
                if (task == null) {
                    // A choice that was made without this input.
                    continue;
                }
                read(now, id, draft);
                if (--task.missing == 0 && task.choice == null) {
                    placeLate(id, task, task, draft);
                    lastPlaced.add(id);
                    changed.add(ValueSource.late(id));
                }
            }
        }
    }

    /** The task that has the value, or what is missing until there is one. */
    private long follow(long from) {
        long end = walk(from);
        if (end != from && ValueSource.isKnown(from)) {
            // Whoever waits for the result of a recursion asks again at each level.
            standIns.replace((int) from, end);
        }
        return end;
    }

    private long walk(long from) {
        long at = from;
        while (true) {
            if (ValueSource.isKnown(at)) {
                if (!growers.get((int) at)) {
                    return at;
                }
                at = ValueSource.growthOf((int) at);
            }
            Long next = next(at);
            if (next == null) {
                return at;
            }
            at = next;
        }
    }

    private @Nullable Long next(long missing) {
        int number = ValueSource.number(missing);
        if (!ValueSource.isLate(missing)) {
            return standIns.get(number);
        }
        int task = placed.get(number);
        return task < 0 ? null : Long.valueOf(task);
    }

    /** Tasks that late ones read, once for each time. */
    int[] lateReads() {
        return late.values().stream()
                .flatMapToLong(task -> Arrays.stream(task.inputs))
                .map(this::follow)
                .filter(ValueSource::isKnown)
                .mapToInt(task -> (int) task)
                .toArray();
    }

    long lateNamed(String name) {
        return ValueSource.late(Objects.requireNonNull(lateNames.get(name)));
    }

    NamedTask found(long source) {
        long value = follow(source);
        return ValueSource.isKnown(value)
                ? new NamedTask.Known((int) value)
                : new NamedTask.Late(LateTasks.vertex(value));
    }

    LateTasks lateTasks() {
        return new LateTasks(late, placed, lastPlaced, this::follow, cleanUps, constituents);
    }

    /** The late tasks and outputs that read a vertex, once for each time. */
    IntStream lateReaders(int vertex) {
        long source = vertex < 0 ? ValueSource.late(~vertex) : grows(vertex) ? ValueSource.growthOf(vertex) : vertex;
        return readers.of(source).filter(late::containsKey).map(id -> ~id);
    }

    int vertex(long source) {
        return LateTasks.vertex(follow(source));
    }
}
