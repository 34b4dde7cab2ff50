package io.akkord.execution.bytecode;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The steps of one method, which can be rewritten without changing their numbers. Patterns are always sought in the
 * steps as the compiler wrote them, so that one rewriting does not disturb another.
 */
final class Steps {

    /** An entry of the exception table. It covers the steps from {@code start} up to, but not including, {@code end}. */
    record Handler(int start, int end, int target, String type) {}

    private static final int UNREACHABLE = -1;

    private final List<Step> written;
    private final List<Handler> handlers;
    private final BitSet targets = new BitSet();

    /** The words on the stack before each written step. */
    private final int[] heights;

    /** Each step has two positions, of which the first is free for an inserted step. */
    private final Step[] positions;

    Steps(List<Step> written, List<Handler> handlers) {
        this.written = written;
        this.handlers = handlers;
        this.heights = new int[written.size()];
        this.positions = new Step[2 * written.size()];
        Arrays.setAll(positions, at -> at % 2 == 0 ? Step.Shuffle.NOTHING : written.get(at / 2));
        written.forEach(step -> step.targets().forEach(targets::set));
        handlers.forEach(handler -> targets.set(handler.target()));
        measureStack();
    }

    /** The step that allocates an object of a class. */
    static Step creation(String type) {
        return new Step.Compute("new " + type, 0, 1, true);
    }

    private void measureStack() {
        Arrays.fill(heights, UNREACHABLE);
        Deque<Integer> open = new ArrayDeque<>();
        reach(0, 0, open);
        handlers.forEach(handler -> reach(handler.target(), 1, open));
        while (!open.isEmpty()) {
            int at = open.remove();
            int after = untouched(at) + get(at).pushes();
            get(at).targets().forEach(target -> reach(target, after, open));
            if (get(at).continues()) {
                reach(at + 1, after, open);
            }
        }
    }

    private void reach(int at, int height, Deque<Integer> open) {
        if (heights[at] == UNREACHABLE) {
            heights[at] = height;
            open.add(at);
        }
    }

    int size() {
        return written.size();
    }

    /** The written step, or one that does nothing beyond the ends of the method. */
    Step get(int at) {
        return at < 0 || at >= size() ? Step.Shuffle.NOTHING : written.get(at);
    }

    /** The step that always runs just before this one, or one that does nothing if a jump leads here. */
    Step before(int at) {
        return at < 0 || targets.get(at) ? Step.Shuffle.NOTHING : get(at - 1);
    }

    int height(int at) {
        return heights[at];
    }

    /** How many words at the bottom of the stack a step leaves alone. */
    int untouched(int at) {
        return heights[at] - get(at).pops();
    }

    /** The earliest step from which the lowest words of the stack lie unchanged until the given step. */
    int unchangedSince(int words, int until) {
        int at = until;
        while (at > 0 && untouched(at - 1) >= words) {
            at--;
        }
        return at;
    }

    /** Whether these steps are entered only at the first one, and no jump leaves them before the last one. */
    boolean isClosed(int first, int last) {
        return handlers.stream().noneMatch(handler -> handler.target() > first && handler.target() <= last)
                && IntStream.range(0, size())
                        .allMatch(at -> get(at).targets().stream()
                                .allMatch(target -> (at >= first && at < last) == (target > first && target <= last)));
    }

    void replace(int at, Step step) {
        positions[2 * at + 1] = step;
    }

    /** Jumps to the step lead to the inserted one. */
    void insertBefore(int at, Step step) {
        positions[2 * at] = step;
    }

    /** Where a jump to a step continues in the rewritten method. */
    static int positionOf(int target) {
        return 2 * target;
    }

    /** A step of the rewritten method. */
    Step at(int position) {
        return positions[position];
    }

    /** The handlers that cover a position, in the order in which they are tried. */
    List<Handler> handlersAt(int position) {
        return handlers.stream()
                .filter(handler -> handler.start() <= position / 2 && position / 2 < handler.end())
                .toList();
    }
}
