package io.akkord.execution.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BallastTest {

    @Test
    void aBallastThatCouldNotBeWrittenIsWrittenLater(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("absent").resolve("ballast");
        Ballast ballast = new Ballast(file);
        ballast.restore();
        assertThat(file).doesNotExist();

        Files.createDirectory(file.getParent());
        ballast.restore();

        assertThat(file).hasSize(Ballast.BYTES);
    }
}
