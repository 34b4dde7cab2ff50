package io.akkord.samples.bench.guard;

import io.akkord.api.Task;

/** Impure tasks one after the other: each may begin once its supervisor has taken note of the one before. */
public final class ImpureChain {

    private ImpureChain() {}

    /** The value is {@code length}. */
    static Task<Integer> of(int length) {
        Task<Integer> last = Task.literal(0);
        for (int i = 0; i < length; i++) {
            last = last.map(ImpureChain::next).impure();
        }
        return last;
    }

    /** The operation of each task. */
    public static Integer next(Integer before) {
        return before + 1;
    }
}
