package io.akkord.samples.chaos.nemesis;

import io.akkord.samples.chaos.stage.Stage;
import io.akkord.samples.chaos.trial.Trial;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;

/**
 * A fault of a cluster of its own, as this one has nothing of that kind: one at a time.
 *
 * @param done to whom, for people
 * @param trial makes it in a directory
 */
record TryOut(
        String kind,
        Need need,
        int shortestSeconds,
        int longestSeconds,
        String done,
        BiFunction<Path, SplittableRandom, Trial> trial)
        implements Nemesis {

    @Override
    public Optional<Fault> start(Stage stage, SplittableRandom random) {
        if (!stage.trials().areOver()) {
            return Optional.empty();
        }
        Trial begun = stage.trials().begin(kind, directory -> trial.apply(directory, random));
        return Optional.of(new Fault(done, begun::heal));
    }
}
