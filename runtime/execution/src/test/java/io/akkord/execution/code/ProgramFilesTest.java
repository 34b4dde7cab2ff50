package io.akkord.execution.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramFilesTest {
    @TempDir
    Path directory;

    @Test
    void theLibrariesOfAnInstallationStayButAJarThatWasPutBesideThemTravels() throws IOException {
        Path library = jar("library.jar");
        Path added = jar("added.jar");
        Files.writeString(directory.resolve("lib/classpath.txt"), "./other.jar:./library.jar\n");
        assertThat(sent(library, added)).containsExactly(library.toString(), added.toString(), "the list of its jars");

        jar("akkord-launcher-1.0.jar");

        assertThat(sent(library, added)).containsExactly(added.toString(), "the list of its jars");
    }

    private Path jar(String name) throws IOException {
        Path file = Files.createDirectories(directory.resolve("lib")).resolve(name);
        new JarOutputStream(Files.newOutputStream(file), new Manifest()).close();
        return file.toRealPath();
    }

    private static List<String> sent(Path first, Path second) throws IOException {
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {first.toUri().toURL(), second.toUri().toURL()}, null)) {
            return ProgramFiles.of(new ProgramOrigin(loader, Set.of())).stream()
                    .map(CodeFile::origin)
                    .toList();
        }
    }
}
