package io.akkord.api.internal;

import io.akkord.api.Blob;
import io.akkord.api.GraphId;
import io.akkord.api.Operation;
import io.akkord.api.Portable;
import io.akkord.api.Task;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.scratch.ScratchFile;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The package-private members of {@code io.akkord.api} that other packages need. */
public interface ApiAccess {

    ApiAccess INSTANCE = Access.to(Task.class, ApiAccess.class);

    Optional<Awaited> awaited(Task<?> task);

    <T> Task<T> awaiting(Awaited what, Task<?>... inputs);

    Optional<Choice> choice(Task<?> task);

    byte[] nameOf(Portable<?> portable, Function<Operation, byte[]> naming);

    boolean isImpure(Portable<?> portable);

    Optional<ScratchFile> file(Blob blob);

    GraphId graphIdOfKey(String key);

    WaitTimeoutException callTimeout(GraphId graph, Duration limit);

    WaitTimeoutException taskTimeout(String key, Duration limit);

    String checkLimitName(String name);

    Portable<?> portableNamed(byte[] name);

    boolean isMergeable(Task<?> task);

    @Nullable
    Snapshot snapshot(Task<?> task);

    @Nullable
    Snapshot snapshot(Portable<?> portable);
}
