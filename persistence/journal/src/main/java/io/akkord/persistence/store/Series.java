package io.akkord.persistence.store;

import java.util.List;
import java.util.function.Consumer;

/**
 * Things that are handed over one after the other, as all of them may not fit into memory.
 *
 * @param size how many
 * @param source hands all over, from the first on, each time it is asked
 */
public record Series<T>(int size, Consumer<Consumer<T>> source) {

    public static <T> Series<T> of(List<T> all) {
        return new Series<>(all.size(), all::forEach);
    }

    public void forEach(Consumer<T> consumer) {
        source.accept(consumer);
    }
}
