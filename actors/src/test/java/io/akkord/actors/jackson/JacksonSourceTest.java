package io.akkord.actors.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.reference.UnreadableClassError;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JacksonSourceTest {

    private static final class FailingLoader extends ClassLoader {
        boolean fails;

        FailingLoader() {
            super(JacksonSourceTest.class.getClassLoader());
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            if (fails && name.equals("reference.conf")) {
                throw new IOException("Too many open files");
            }
            return super.getResources(name);
        }
    }

    private final FailingLoader loader = new FailingLoader();

    @Test
    void theDefaultsOfALoaderAreReadOnce() {
        new JacksonSource().of(loader);
        loader.fails = true;

        assertThat(new JacksonSource().of(loader).orElseThrow().boundTo(String.class))
                .isEmpty();
    }

    @Test
    void theSettingsOfADeletedJarDoNotCountAsMissing(@TempDir Path directory) throws IOException {
        Path jar = directory.resolve("shop.jar");
        try (FileSystem archive = FileSystems.newFileSystem(jar, Map.of("create", true))) {
            Files.writeString(archive.getPath("application.conf"), "shop.name = tea");
        }
        try (URLClassLoader program =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            assertThat(program.getResource("application.conf")).isNotNull();
            Files.delete(jar);

            assertThatThrownBy(() -> new JacksonSource().of(program))
                    .isInstanceOf(UnreadableClassError.class)
                    .hasMessageContainingAll("application.conf", "shop.jar");
        }
    }

    @Test
    void defaultsThatCannotBeReadAreAnErrorUntilTheyCan() {
        loader.fails = true;

        assertThatThrownBy(() -> new JacksonSource().of(loader))
                .isInstanceOf(UnreadableClassError.class)
                .hasMessageContaining("Too many open files");

        loader.fails = false;
        assertThat(new JacksonSource().of(loader)).isPresent();
    }
}
