package io.akkord.api.internal.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessesTest {

    @TempDir
    Path directory;

    /** Prints its token, and lives until it is killed or its parent ends. */
    static final class Registered {
        public static void main(String[] args) throws IOException {
            System.out.println(new ProcessLocks(Path.of(args[0])).register());
            System.in.read();
        }
    }

    @Test
    void aLockProvesTheEndOfAKilledProcessAndNothingElseDoes() throws Exception {
        ProcessLocks locks = new ProcessLocks(directory);
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Registered.class.getName(),
                        directory.toString())
                .start();
        String token = other.inputReader().readLine();
        boolean whileAlive = locks.hasEnded(other.pid(), token);
        other.destroyForcibly().waitFor();

        assertThat(whileAlive).isFalse();
        assertThat(locks.hasEnded(other.pid(), token)).isTrue();
        assertThat(locks.hasEnded(other.pid(), "ofanothermachine")).isFalse();
    }

    @Test
    void theKernelsListOfLocksNamesTheHolder() {
        List<String> locks = List.of(
                "1: FLOCK  ADVISORY  WRITE 11 fe:00:77 0 EOF",
                "2: POSIX  ADVISORY  WRITE 12 fe:01:77 0 EOF",
                "2: -> POSIX  ADVISORY  WRITE 14 fe:00:77 0 EOF",
                "3: POSIX  ADVISORY  WRITE 13 fe:00:77 0 EOF");

        assertThat(Procfs.lockHolder(locks, 0xFE00, 77)).hasValue(13);
        assertThat(Procfs.lockHolder(locks, 0xFE00, 78)).isEmpty();
    }
}
