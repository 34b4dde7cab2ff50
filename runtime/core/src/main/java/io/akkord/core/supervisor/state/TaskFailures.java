package io.akkord.core.supervisor.state;

import io.akkord.api.AkkordException;
import io.akkord.core.message.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How tasks failed, for those who ask for their results. Where thousands fail only the first are kept, in number and in
 * characters; for the others the graph's first failure stands. The first failure of each call is kept apart: it is
 * for the caller to judge, and none of the graph unless the call is a submission.
 */
public final class TaskFailures {

    private static final int MOST = 1_000;
    private static final int MOST_CHARS = 1 << 20;
    private static final Entry NOT_KEPT = new Entry(
            0,
            "",
            Failure.of(
                    AkkordException.class.getName(),
                    "too many tasks failed to keep what each threw; akkord explain shows it"));

    /**
     * How a task failed for good.
     *
     * @param node of the worker; empty if none reported it
     */
    public record Entry(int attempt, String node, Failure failure) {}

    /** The task that failed first in a call. */
    public record OfCall(int task, Entry entry) {}

    final TreeMap<Integer, OfCall> ofCalls = new TreeMap<>();
    /** Failures that concern neither the graph nor a call: they were recovered from, or nothing needed their tasks. */
    final TreeMap<Integer, Entry> contained = new TreeMap<>();

    private final TreeMap<Integer, Entry> entries = new TreeMap<>();
    private int chars;

    @Nullable
    Failure first;

    int firstTask = -1;
    int firstAttempt;
    String firstNode = "";

    /** The first failure of the graph; null if there is none. */
    @Nullable
    public Failure first() {
        return first;
    }

    /** The task that failed first; -1 if none has. */
    public int firstTask() {
        return firstTask;
    }

    public int firstAttempt() {
        return firstAttempt;
    }

    /** Node of the worker where it did; empty if none reported it. */
    public String firstNode() {
        return firstNode;
    }

    /** Null if nothing of the call has failed. */
    @Nullable
    public OfCall ofCall(int call) {
        return ofCalls.get(call);
    }

    void add(int task, Entry entry) {
        int size = size(entry.failure());
        if (entries.size() < MOST && (entries.isEmpty() || chars + size <= MOST_CHARS)) {
            entries.put(task, entry);
            chars += size;
        }
    }

    void remove(int task) {
        contained.remove(task);
        Entry gone = entries.remove(task);
        chars -= gone == null ? 0 : size(gone.failure());
    }

    /**
     * The task that failed first runs again: another failure stands for the graph, if there is one.
     *
     * @param failed all tasks that have failed; looked at only if no failure is kept
     */
    void replaceFirst(IntStream failed) {
        firstTask = entries.isEmpty() ? failed.findFirst().orElse(-1) : entries.firstKey();
        Entry entry = entries.getOrDefault(firstTask, NOT_KEPT);
        first = firstTask < 0 ? null : entry.failure();
        firstAttempt = entry.attempt();
        firstNode = entry.node();
    }

    private static int size(Failure failure) {
        int size = failure.type().length() + failure.message().length();
        for (String frame : failure.stack()) {
            size += frame.length();
        }
        for (Failure cause : failure.causes()) {
            size += size(cause);
        }
        return size;
    }

    /** Null if the task has not failed itself, or is not kept. */
    @Nullable
    public Entry get(int task) {
        return entries.getOrDefault(task, contained.get(task));
    }

    /** Whether a task has failed without failing its graph or its call. */
    public boolean isContained(int task) {
        return contained.containsKey(task);
    }

    Entry require(int task) {
        Entry entry = entries.get(task);
        if (entry == null) {
            throw new IllegalArgumentException("task " + task + " has no failure");
        }
        return entry;
    }

    /** In ascending order. */
    int[] tasks() {
        List<Integer> all = new ArrayList<>(entries.keySet());
        return all.stream().mapToInt(Integer::intValue).toArray();
    }
}
