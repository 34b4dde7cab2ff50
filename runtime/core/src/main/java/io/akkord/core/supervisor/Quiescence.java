package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Finds out whether effects and clean-ups are still under way in work that has ended or was given up. It remembers what has held up each
 * waiter, so that asking again costs nothing until that has ended.
 */
final class Quiescence {

    private final GraphView state;

    /** By waiter, the vertex that held it up when it asked last. */
    private final TreeMap<Integer, Integer> blockers = new TreeMap<>();

    Quiescence(GraphView state) {
        this.state = state;
    }

    /** Whether nothing is under way in or behind these vertices. The caller chooses the numbers of its waiters. */
    boolean isQuiet(int waiter, IntStream vertices) {
        Integer known = blockers.get(waiter);
        if (known != null && isBusy(known)) {
            return false;
        }
        blockers.remove(waiter);
        firstBusy(vertices).ifPresent(busy -> blockers.put(waiter, busy));
        return !blockers.containsKey(waiter);
    }

    /** Forgets the waiters whose blockers have ended, and returns them so that they can ask again. */
    int[] drainUnblocked() {
        if (blockers.isEmpty()) {
            return new int[0];
        }
        int[] waiters = blockers.keySet().stream()
                .filter(waiter -> !isBusy(Objects.requireNonNull(blockers.get(waiter))))
                .mapToInt(Integer::intValue)
                .toArray();
        Arrays.stream(waiters).forEach(blockers::remove);
        return waiters;
    }

    /** The effects that hold up a waiter. */
    IntStream blockingEffects() {
        if (blockers.isEmpty()) {
            return IntStream.empty();
        }
        return blockers.values().stream()
                .mapToInt(Integer::intValue)
                .filter(vertex -> vertex >= 0 && isBusy(vertex) && Skipping.isUnsettled(state, vertex));
    }

    private OptionalInt firstBusy(IntStream vertices) {
        Set<Integer> seen = new HashSet<>();
        IntList open = new IntList();
        vertices.forEach(open::add);
        while (!open.isEmpty()) {
            int vertex = open.removeLast();
            if (isBusy(vertex)) {
                return OptionalInt.of(vertex);
            }
            if (state.halt(vertex) != 0 || (vertex >= 0 && state.tasks().isRecorded(vertex))) {
                IntStream.concat(needs(state, vertex), state.lateTasks().constituents(vertex))
                        .filter(seen::add)
                        .forEach(open::add);
            }
        }
        return OptionalInt.empty();
    }

    private boolean isBusy(int vertex) {
        if (vertex >= 0) {
            return !state.tasks().isFinal(vertex)
                    && (Skipping.isUnsettled(state, vertex) || state.cleanUps().isInterrupted(vertex));
        }
        return state.cleanUps().due().contains(vertex)
                || state.lateTasks().cleanUpOf(vertex).stream().anyMatch(cleanUp -> !hasEnded(state, cleanUp));
    }

    /** The inputs of a vertex, and the answers that it computes. */
    static IntStream needs(GraphView state, int vertex) {
        return IntStream.concat(
                state.inputs(vertex), state.calls().computedBy(vertex).map(state::answerOf));
    }

    static boolean hasEnded(GraphView state, int vertex) {
        return vertex < 0
                ? state.halt(vertex) != 0 || FailureOrigin.of(state, vertex).isPresent()
                : state.tasks().isFinal(vertex);
    }
}
