package io.akkord.execution.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that are packed as Spring Boot does it. */
class NestedEntryTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"nested:%s/!%s!/", "file:%s!/%s!/"})
    void whatIsInsideTravelsJarByJarWithoutWhatWorkersHave(String address) throws IOException {
        byte[] library = jar(Map.of("lib/Money.class", new byte[1]));
        Path outer = Files.write(
                directory.resolve("my shop+.jar"),
                jar(Map.of(
                        "loader/Launcher.class",
                        new byte[1],
                        "META-INF/orm.xml",
                        new byte[1],
                        "IN/classes/shop/Shop.class",
                        new byte[1],
                        "IN/money.jar",
                        library,
                        "IN/akkord.jar",
                        jar(Map.of("io/akkord/Akkord.class", new byte[1])))));
        List<URL> inside = new ArrayList<>();
        for (String name : List.of("IN/classes/", "IN/money.jar", "IN/akkord.jar")) {
            inside.add(new URL("jar", "", address.formatted(outer.toUri().getRawPath(), name)));
        }
        try (URLClassLoader launcher =
                        new URLClassLoader(new URL[] {outer.toUri().toURL()}, null);
                URLClassLoader program = new URLClassLoader(inside.toArray(URL[]::new), launcher)) {
            List<CodeFile> sent = ProgramFiles.of(new ProgramOrigin(program, Set.of()));
            String[] unpacked = ClassPath.of(program, new CodeStore(directory.resolve("code")))
                    .split(File.pathSeparator);

            assertThat(sent).as("two, and their list").hasSize(3);
            assertThat(sent.get(1).part(0, 0).bytes()).isEqualTo(library);
            assertThat(unpacked).hasSize(3);
            assertThat(unpacked[0]).endsWith(sent.get(0).hash());
            try (JarFile classes = new JarFile(unpacked[0])) {
                assertThat(classes.stream().map(ZipEntry::getName))
                        .containsOnly("META-INF/", "META-INF/orm.xml", "shop/", "shop/Shop.class");
            }
        }
    }

    private static byte[] jar(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                jar.putNextEntry(new ZipEntry(file.getKey()));
                jar.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
