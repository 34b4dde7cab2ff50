package io.akkord.api.internal;

import io.akkord.api.Task;
import java.util.AbstractList;
import java.util.List;

/** The inputs of a {@link io.akkord.api.Parts#flatMap}. The compiler recognises that task by this type. */
public final class FirstParts extends AbstractList<Task<?>> {
    private final List<Task<?>> parts;

    public FirstParts(List<? extends Task<?>> parts) {
        this.parts = List.copyOf(parts);
    }

    @Override
    public Task<?> get(int index) {
        return parts.get(index);
    }

    @Override
    public int size() {
        return parts.size();
    }
}
