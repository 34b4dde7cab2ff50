package io.akkord.api.internal;

import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A task that a library built before a cluster feature gave it a better one. It is compiled instead in graphs whose version
 * lacks the feature.
 *
 * @param options those of the newer task when the library returned it
 * @param next another variant of the same task
 */
public record FormerTask(
        GraphFeature before, Supplier<? extends Task<?>> builder, TaskOptions options, Optional<FormerTask> next) {

    private Stream<FormerTask> variants() {
        return Stream.concat(Stream.of(this), next.stream().flatMap(FormerTask::variants));
    }

    /** Returns the variant that was current in a version, or empty if that version has the newest task. */
    public Optional<FormerTask> in(int version) {
        return variants()
                .filter(variant -> !variant.before.isIn(version))
                .min(Comparator.comparingInt(variant -> variant.before.version()));
    }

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
