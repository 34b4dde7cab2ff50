package io.akkord.api.internal;

import io.akkord.api.Task;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;

/**
 * The inputs of a gather that reads exchanges. As a list it has one part for each producer, which is made on demand. In its {@linkplain #compact
 * compact form}, one part of an exchange stands for that part of all its producers.
 */
public final class ExchangeInputs extends AbstractList<Task<?>> {

    /** A flag in a part index that requires the part to be the last part of its result. */
    public static final int LAST_PART = 1 << 30;

    private final List<Task<?>> compact;
    private final BiFunction<Task<?>, Integer, Task<?>> select;

    /** The index at which each compact input begins, followed by the size. */
    private final int[] starts;

    /** @param select makes the task for a part of a producer */
    public ExchangeInputs(List<Task<?>> compact, BiFunction<Task<?>, Integer, Task<?>> select) {
        this.compact = List.copyOf(compact);
        this.select = select;
        this.starts = new int[compact.size() + 1];
        for (int i = 0; i < compact.size(); i++) {
            starts[i + 1] = starts[i] + Math.max(1, producersOf(compact.get(i)).size());
        }
    }

    /** Empty unless the input is a part of an exchange. */
    private static List<Task<?>> producersOf(Task<?> input) {
        return input.kind() == Task.Kind.PART
                        && input.inputs().getFirst().inputs() instanceof ExchangeProducers producers
                ? producers
                : List.of();
    }

    public List<Task<?>> compact() {
        return compact;
    }

    @Override
    public Task<?> get(int index) {
        int found = Arrays.binarySearch(starts, Objects.checkIndex(index, size()));
        int run = found >= 0 ? found : ~found - 1;
        Task<?> input = compact.get(run);
        List<Task<?>> producers = producersOf(input);
        return producers.isEmpty()
                ? input
                : select.apply(producers.get(index - starts[run]), (Integer)
                        input.literalValue().orElseThrow());
    }

    @Override
    public int size() {
        return starts[compact.size()];
    }
}
