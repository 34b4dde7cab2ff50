package io.akkord.samples.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.cluster.terminal.TestTerminal;
import io.akkord.samples.drill.CompiledProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The drill itself needs two builds: {@code .ci/upgrade} runs it. */
class UpgradeCommandTest {

    @TempDir
    Path folder;

    @Test
    void aFolderWithoutALauncherIsRefusedBeforeAnythingIsStarted() {
        assertThatThrownBy(() -> new TestTerminal()
                        .run(UpgradeCommand::new, "--from=" + folder, "--runs-in=" + folder.resolve("runs")))
                .hasMessageContainingAll("no launcher at " + folder, "bin/akkord");
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UpgradeLoad", Pairings.PROGRAM})
    void theProgramsCompileAgainstThisBuild(String program) throws IOException {
        try (JarFile jar = new JarFile(
                CompiledProgram.jar(folder, "load." + program, CompiledProgram.source(Upgrade.class, program))
                        .toFile())) {
            String main = jar.getManifest().getMainAttributes().getValue("Main-Class");

            assertThat(jar.getEntry(main.replace('.', '/') + ".class")).isNotNull();
        }
    }

    @Test
    void aLogThatTellsOfAMessageThatWasNotUnderstoodIsNamedOnce() throws IOException {
        String akka = "WARN Deserializer: Failed to deserialize message from [a] with serializer id [7]";
        String line = "INFO transfer connection of /127.0.0.1:4 ends: java.io.IOException: a frame cannot be read";
        Path first = Files.writeString(folder.resolve("a.log"), "INFO started\n" + akka + "\n" + akka + "\n");
        Path second = Files.writeString(folder.resolve("b.log"), line + "\n");
        Files.writeString(folder.resolve("c.log"), "WARN worker 127.0.0.1:5 is lost: no heartbeat\n");

        assertThat(Unreadable.in(folder))
                .containsExactly(
                        "not understood, in " + first + ": " + akka, "not understood, in " + second + ": " + line);
    }
}
