package io.akkord.core.replay;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What is recorded about the clean-up after cancellations. A cancelled {@code onCancel} is <em>due</em> until its clean-up task
 * begins. A body that may clean up is <em>interrupted</em>: one of its calls throws, and it goes on from there. Only events change it.
 */
public final class CleanUpTable {

    /** Why a retry is refused. */
    public static final String CLEANED_UP =
            "a part that would have to run again was cancelled and has been cleaned up; submit the work"
                    + " again under another name";

    private static final int HAS_REASON = 1;
    private static final int HAS_CANCELLED_TASKS = 2;
    private static final int HAS_UNWANTED_EFFECTS = 4;

    private final TreeSet<Integer> due = new TreeSet<>();
    private final BitSet interruptedTasks = new BitSet();
    private final BitSet untold = new BitSet();
    private final BitSet interruptedCalls = new BitSet();

    /** Interrupted tasks that were cancelled themselves. To everybody else they have ended, while they may still clean up. */
    private final BitSet cancelledTasks = new BitSet();

    /** Effects that were given up while a try was under way. That try is their last one. */
    private final BitSet unwantedEffects = new BitSet();

    private Optional<String> cancellation = Optional.empty();

    /** The reason, if the whole graph was cancelled and has had something to clean up. */
    public Optional<String> cancellation() {
        return cancellation;
    }

    /** The vertices whose clean-ups have not begun, the newest first. */
    public SortedSet<Integer> due() {
        return Collections.unmodifiableSortedSet(due);
    }

    public IntStream interruptedTasks() {
        return interruptedTasks.stream();
    }

    public boolean isInterrupted(int vertex) {
        return vertex >= 0 && interruptedTasks.get(vertex);
    }

    /** The interrupted tasks of which no call has thrown yet. */
    public int[] untold() {
        return untold.isEmpty() ? new int[0] : untold.stream().toArray();
    }

    public boolean isUntold(int task) {
        return untold.get(task);
    }

    public boolean throwsCancellation(int call) {
        return interruptedCalls.get(call);
    }

    /** The calls that have told their bodies of a cancellation. */
    public IntStream interruptedCalls() {
        return interruptedCalls.stream();
    }

    public boolean isCancelled(int task) {
        return cancelledTasks.get(task);
    }

    public boolean isUnwanted(int vertex) {
        return vertex >= 0 && unwantedEffects.get(vertex);
    }

    public int[] unwantedEffects() {
        return unwantedEffects.isEmpty() ? new int[0] : unwantedEffects.stream().toArray();
    }

    /** The present try of an effect is its last one. */
    public void giveUp(int effect) {
        unwantedEffects.set(effect);
    }

    public boolean hasCancelledTasks() {
        return !cancelledTasks.isEmpty();
    }

    /** An interrupted task counts as cancelled from now on. */
    public void cancel(int task) {
        cancelledTasks.set(task);
    }

    /** Takes back that a task was interrupted or given up; its calls are given. */
    public void revive(int task, IntStream calls) {
        Stream.of(interruptedTasks, untold, cancelledTasks, unwantedEffects).forEach(set -> set.clear(task));
        calls.forEach(interruptedCalls::clear);
    }

    public void cancel(String reason) {
        cancellation = Optional.of(reason);
    }

    /** A late vertex becomes due, and a task is interrupted. */
    public void request(int vertex) {
        if (vertex < 0) {
            due.add(vertex);
        } else {
            interruptedTasks.set(vertex);
            untold.set(vertex);
        }
    }

    public void begun(int vertex) {
        due.remove(vertex);
    }

    public void interrupt(int call, int caller) {
        interruptedCalls.set(call);
        untold.clear(caller);
    }

    public void ended(int task) {
        untold.clear(task);
        unwantedEffects.clear(task);
    }

    public void writeTo(PackedWriter out) {
        out.ints(due.stream().mapToInt(vertex -> ~vertex).toArray());
        Stream.of(interruptedTasks, untold, interruptedCalls)
                .forEach(set -> out.ints(set.stream().toArray()));
        out.oneByte((cancellation.isPresent() ? HAS_REASON : 0)
                | (hasCancelledTasks() ? HAS_CANCELLED_TASKS : 0)
                | (unwantedEffects.isEmpty() ? 0 : HAS_UNWANTED_EFFECTS));
        cancellation.ifPresent(out::text);
        Stream.of(cancelledTasks, unwantedEffects)
                .filter(set -> !set.isEmpty())
                .forEach(set -> out.ints(set.stream().toArray()));
    }

    /** Makes an empty table the one that was written. */
    public void readFrom(PackedReader in) {
        Arrays.stream(in.ints()).forEach(id -> due.add(~id));
        Stream.of(interruptedTasks, untold, interruptedCalls)
                .forEach(set -> Arrays.stream(in.indexes()).forEach(set::set));
        int parts = in.oneByte();
        cancellation = (parts & HAS_REASON) != 0 ? Optional.of(in.text()) : Optional.empty();
        if ((parts & HAS_CANCELLED_TASKS) != 0) {
            Arrays.stream(in.indexes()).forEach(cancelledTasks::set);
        }
        if ((parts & HAS_UNWANTED_EFFECTS) != 0) {
            Arrays.stream(in.indexes()).forEach(unwantedEffects::set);
        }
    }
}
