package io.akkord.samples.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JarsTest {

    @Test
    void everyJarHasTheLicenceTheNoticesAndAModuleName(@TempDir Path repository) throws IOException {
        new ThisBuild(repository).installInto(repository);
        List<Path> jars;
        try (Stream<Path> files = Files.walk(repository)) {
            // The modules of the archives publish no jar.
            jars = files.filter(file -> file.getFileName().toString().matches("akkord(?!-dist).*\\.jar"))
                    .toList();
        }
        assertThat(jars).hasSizeGreaterThan(30);
        for (Path file : jars) {
            String artifact = file.getParent().getParent().getFileName().toString();
            try (JarFile jar = new JarFile(file.toFile())) {
                assertThat(jar.stream().map(Object::toString))
                        .as("%s", file)
                        .contains("META-INF/LICENSE", "META-INF/NOTICE");
                assertThat(jar.getManifest().getMainAttributes().getValue("Automatic-Module-Name"))
                        .isEqualTo("io." + artifact.replace('-', '.'));
            }
        }
    }
}
