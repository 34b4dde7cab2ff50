package io.akkord.actors.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.typesafe.config.ConfigException;
import io.akkord.api.internal.reference.UnreadableClassError;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    record Order(String item) {}

    private final FailingLoader loader = new FailingLoader();

    @TempDir
    Path directory;

    @Test
    void theDefaultsOfALoaderAreReadOnce() {
        new JacksonSource().of(loader);
        loader.fails = true;

        assertThat(new JacksonSource().of(loader).orElseThrow().boundTo(String.class))
                .isEmpty();
    }

    private Path jar(String name, String file, String content) throws IOException {
        Path jar = Files.createDirectories(directory.resolve("my [new] jars")).resolve(name);
        try (FileSystem archive = FileSystems.newFileSystem(jar, Map.of("create", true))) {
            Files.writeString(archive.getPath(file), content);
        }
        return jar;
    }

    private URLClassLoader program(Path first, Path second) throws IOException {
        return new URLClassLoader(
                new URL[] {first.toUri().toURL(), second.toUri().toURL()}, loader);
    }

    @ParameterizedTest
    @ValueSource(strings = {"application.conf", "application.properties", "reference.conf", "included.conf"})
    void noFileOfSettingsIsSkippedWhileItCannotBeRead(String file) throws IOException {
        Path library = jar("library.jar", file, "shop.name=tea");
        try (URLClassLoader program = program(jar("shop.jar", "application.conf", "include \"included\""), library)) {
            assertThat(Collections.list(program.getResources(file))).isNotEmpty();
            Path away = Files.move(library, directory.resolve("away"));

            UnreadableClassError error =
                    catchThrowableOfType(UnreadableClassError.class, () -> new JacksonSource().of(program));

            assertThat(error).hasMessageContainingAll(file, "library.jar").matches(UnreadableClassError::persists);
            Files.move(away, library);
            assertThat(error.persists()).isFalse();
        }
    }

    @Test
    void anIncludedFileBindsAClass() throws IOException {
        String binding = "akka.actor.serialization-bindings { \"" + Order.class.getName() + "\" = jackson-json }";
        try (URLClassLoader program = program(
                jar("shop.jar", "application.conf", "include \"included\""),
                jar("library.jar", "included.conf", binding))) {
            assertThat(new JacksonSource().of(program).orElseThrow().boundTo(Order.class))
                    .contains("jackson-json");
        }
    }

    @Test
    void aMissingRequiredIncludeIsAFaultOfTheProgram() throws IOException {
        try (URLClassLoader program = program(
                jar("shop.jar", "application.conf", ""),
                jar("library.jar", "reference.conf", "include required(\"absent.conf\")"))) {
            assertThatThrownBy(() -> new JacksonSource().of(program))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("absent.conf");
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
