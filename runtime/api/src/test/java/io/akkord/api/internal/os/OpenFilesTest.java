package io.akkord.api.internal.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class OpenFilesTest {

    private static String after(long patience, IOException... failures) throws IOException {
        Queue<IOException> left = new ArrayDeque<>(List.of(failures));
        return OpenFiles.patiently(patience, () -> {
            if (!left.isEmpty()) {
                throw left.remove();
            }
            return "done";
        });
    }

    @Test
    void aChangeWaitsUntilOthersHaveClosedTheFile() throws IOException {
        assertThat(after(1000, new AccessDeniedException("a"), new FileSystemException("a")))
                .isEqualTo("done");
    }

    @Test
    void aDefiniteAnswerAndTheEndOfThePatienceAreErrors() {
        assertThatThrownBy(() -> after(1000, new NoSuchFileException("a"))).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> after(1, new AccessDeniedException("a"), new AccessDeniedException("a")))
                .hasMessageContaining("close the programs");
    }
}
