package io.akkord.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.storage.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadAheadTest {

    private static final long SEED = 17;

    @Test
    void rangesInAnyOrderAreThoseOfTheFile(@TempDir Path directory) throws IOException {
        Random random = new Random(SEED);
        byte[] bytes = new byte[100_000];
        random.nextBytes(bytes);
        Storage storage = Storage.unguarded();
        ReadAhead file = new ReadAhead(
                storage,
                storage.stat(Files.write(directory.resolve("file"), bytes).toString()));

        int from = 0;
        for (int i = 0; i < 1000; i++) {
            from = (from + random.nextInt(i % 10 == 0 ? bytes.length : 2000)) % (bytes.length + 1);
            int length = random.nextInt(6000);
            assertThat(file.read(from, length))
                    .as("seed %d, read %d", SEED, i)
                    .isEqualTo(Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + length)));
        }
    }
}
