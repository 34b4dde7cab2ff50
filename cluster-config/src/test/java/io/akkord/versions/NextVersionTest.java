package io.akkord.versions;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.persistence.chain.HighWaterMark;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pairs this build with one that differs by a single line, which adds a feature of the next cluster version. */
@Timeout(300)
class NextVersionTest {
    private static final Path FEATURES =
            Path.of("../runtime/api/src/main/java/io/akkord/api/internal/ClusterFeature.java");
    private static final int PRESENT = ClusterVersion.NEWEST;
    private static final int NEXT = PRESENT + 1;

    private final ClassLoader present = getClass().getClassLoader();

    @TempDir
    Path directory;

    @Test
    void theFeaturesAreOrderedAndLeaveOutNoVersion() {
        List<Integer> versions =
                Stream.of(ClusterFeature.values()).map(ClusterFeature::version).toList();

        assertThat(versions)
                .isSorted()
                .hasSameElementsAs(IntStream.rangeClosed(ClusterVersion.OLDEST + 1, PRESENT)
                        .boxed()
                        .toList());
    }

    @Test
    void everyPairingUsesTheHighestCommonVersionAndANameKeepsItsFirstVariant() throws Exception {
        Path marks = Files.createDirectories(HighWaterMark.directoryBeside(directory.resolve("journal")));
        Files.writeString(marks.resolve("version"), (PRESENT - 1) + "\n");
        try (URLClassLoader next = nextBuild()) {
            Map.Entry<String, AutoCloseable> node = call(present, "node", directory.toString());
            try (AutoCloseable running = node.getValue()) {
                assertAgreed(present, node.getKey(), PRESENT - 1);
                assertAgreed(next, node.getKey(), PRESENT - 1);
                assertThat(Release.named(node.getKey())).isEqualTo(PRESENT - 1);

                Release.upgrade(node.getKey());
                assertAgreed(present, node.getKey(), PRESENT);
                assertAgreed(next, node.getKey(), PRESENT);
            }
            node = call(next, "node", directory.toString());
            try (AutoCloseable running = node.getValue()) {
                assertAgreed(present, node.getKey(), PRESENT);
                assertAgreed(next, node.getKey(), PRESENT);

                call(next, "upgrade", node.getKey());
                assertAgreed(present, node.getKey(), PRESENT);
                assertAgreed(next, node.getKey(), NEXT);
                assertThat(this.<Integer>call(next, "named", node.getKey())).isEqualTo(PRESENT - 1);
            }
        }
    }

    private void assertAgreed(ClassLoader client, String cluster, int version) throws ReflectiveOperationException {
        assertThat(this.<List<Integer>>call(client, "agreedVersions", cluster))
                .containsExactly(version, version, version);
    }

    @SuppressWarnings("unchecked") // each caller knows the method that it names
    private <T> T call(ClassLoader build, String method, String argument) throws ReflectiveOperationException {
        Thread.currentThread().setContextClassLoader(build);
        try {
            return (T) build.loadClass(Release.class.getName())
                    .getMethod(method, String.class)
                    .invoke(null, argument);
        } finally {
            Thread.currentThread().setContextClassLoader(present);
        }
    }

    /** Loads Akkord's classes a second time, with the changed list in front. Both builds share the libraries. */
    private URLClassLoader nextBuild() throws IOException {
        Path changed = Files.createDirectory(directory.resolve("next"));
        Path source = Files.writeString(
                changed.resolve(FEATURES.getFileName()),
                Files.readString(FEATURES).replace("\n    ;", "\n    TRIAL(" + NEXT + ", \"a trial\"),\n    ;"));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", changed.toString(), source.toString()))
                .isZero();
        List<URL> path = new ArrayList<>(List.of(changed.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(path.toArray(URL[]::new), present) {
            @Override
            protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (!name.startsWith("io.akkord.")) {
                    return super.loadClass(name, resolve);
                }
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        };
    }
}
