package io.akkord.api.internal;

import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import java.util.function.Supplier;

/**
 * The task that the last release built where a library now builds a better one. It is compiled instead in graphs that the last
 * release began, and on clusters whose version has not been raised.
 *
 * @param options those of the newer task when the library returned it
 */
public record FormerTask(Supplier<? extends Task<?>> builder, TaskOptions options) {

    /** Builds it with the key and the options that the program has since given to the newer task. */
    public Task<?> inPlaceOf(Task<?> newer) {
        Task<?> former = builder.get();
        if (!newer.options().equals(options)) {
            former = former.withOptions(
                    former.options().checkpoint() ? newer.options().withCheckpoint() : newer.options());
        }
        return newer.key().isPresent() ? former.withKey(newer.key().get()) : former;
    }
}
