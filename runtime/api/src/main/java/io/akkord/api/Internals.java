package io.akkord.api;

import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.Choice;
import io.akkord.api.internal.Snapshot;
import io.akkord.api.internal.scratch.ScratchFile;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Found by name through {@link io.akkord.api.internal.Access}. */
final class Internals implements ApiAccess {

    @Override
    public Optional<Awaited> awaited(Task<?> task) {
        return task.awaited();
    }

    @Override
    public <T> Task<T> awaiting(Awaited what, Task<?>... inputs) {
        return Task.awaiting(what, inputs);
    }

    @Override
    public Optional<Choice> choice(Task<?> task) {
        return task.choice();
    }

    @Override
    public byte[] nameOf(Portable<?> portable, Function<Operation, byte[]> naming) {
        return portable.name(naming);
    }

    @Override
    public boolean isImpure(Portable<?> portable) {
        return portable.isImpure();
    }

    @Override
    public Optional<ScratchFile> file(Blob blob) {
        return blob.file();
    }

    @Override
    public GraphId graphIdOfKey(String key) {
        return GraphId.ofKey(key);
    }

    @Override
    public WaitTimeoutException callTimeout(GraphId graph, Duration limit) {
        return WaitTimeoutException.ofCall(graph, limit);
    }

    @Override
    public WaitTimeoutException taskTimeout(String key, Duration limit) {
        return WaitTimeoutException.ofTask(key, limit);
    }

    @Override
    public String checkLimitName(String name) {
        return Limit.checkName(name);
    }

    @Override
    public Portable<?> portableNamed(byte[] name) {
        return Portable.named(name);
    }

    @Override
    public boolean isMergeable(Task<?> task) {
        return task.isMergeable();
    }

    @Override
    public @Nullable Snapshot snapshot(Task<?> task) {
        return task.snapshot();
    }

    @Override
    public @Nullable Snapshot snapshot(Portable<?> portable) {
        return portable.snapshot();
    }
}
