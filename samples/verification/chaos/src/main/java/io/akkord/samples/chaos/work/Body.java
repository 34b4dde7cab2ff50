package io.akkord.samples.chaos.work;

import io.akkord.api.EffectToken;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What the tasks of one kind do.
 *
 * @param seed of all values of the graph
 * @param millis how long a run takes
 * @param kind name of a {@link TaskKind}
 * @param errors how many kinds of {@link UserError} there are to choose from, by the task's number
 * @param tried directory in which a frail task notes its first try, and an effect leaves what it does
 */
public record Body(long seed, int millis, String kind, int errors, String tried) {

    private static final SecureRandom CHANCE = new SecureRandom();

    byte[] run(int number, List<byte[]> inputs) throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(millis);
        TaskKind what = TaskKind.valueOf(kind);
        if (what == TaskKind.FATAL || (what == TaskKind.FRAIL && isFirstTry(number))) {
            error(number).raise();
        }
        byte[] value = what == TaskKind.IMPURE ? byChance() : Values.of(seed, number, what.bytes(), inputs);
        if (what == TaskKind.EFFECT) {
            new EffectStore(Path.of(tried)).happen(EffectToken.current(), number, value);
        }
        return value;
    }

    private UserError error(int number) {
        return UserError.values()[number % errors];
    }

    /** The file is there before the error is thrown, so that no task throws for ever. */
    private boolean isFirstTry(int number) throws IOException {
        try {
            Files.createFile(Path.of(tried, Integer.toString(number)));
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        }
    }

    private static byte[] byChance() {
        byte[] value = new byte[TaskKind.IMPURE.bytes()];
        CHANCE.nextBytes(value);
        return value;
    }
}
