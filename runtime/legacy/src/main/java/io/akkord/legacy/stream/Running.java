package io.akkord.legacy.stream;

import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.bag.value.Pair;
import java.util.Objects;

/** Reduces all records of a key, until it expires as in {@link Stateful}, and gives the key with its value behind each. */
public record Running(long expiryMillis, Portable<Operation2<Object, Object, Object>> reduce) implements Operator {

    @Override
    public String shape() {
        return "running values";
    }

    @Override
    public boolean refusesLate() {
        return false;
    }

    @Override
    public Open open() {
        Operation2<Object, Object, Object> function = reduce.get();
        return Stateful.open(expiryMillis, (key, before, value) -> {
            Object next = before.isEmpty()
                    ? value
                    : Objects.requireNonNull(function.apply(before.get(), value), "reduce has returned null");
            return new Pair<>(next, new Pair<>(key, next));
        });
    }
}
