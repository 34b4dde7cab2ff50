package io.akkord.samples.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.aether.artifact.Artifact;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What a project without the BOM receives. Only POMs are read. */
final class ReceivedLibrariesTest {

    private static final Path PROJECTS = Path.of("src/test/projects");

    private static List<Artifact> received;

    @BeforeAll
    static void resolve() throws Exception {
        received = new MavenResolver(PROJECTS.resolve("everything/pom.xml"), Map.of()).artifacts();
    }

    @Test
    void aProjectReceivesTheNativeLibrariesOfAllPlatforms() {
        for (String library : List.of("openblas", "opencv", "javacpp")) {
            assertThat(platforms(received, library))
                    .containsExactly("linux-x86_64", "linux-arm64", "macosx-arm64", "macosx-x86_64", "windows-x86_64");
        }
        assertThat(platforms(received, "pytorch"))
                .containsExactly("linux-x86_64", "macosx-arm64", "macosx-x86_64", "windows-x86_64");
    }

    @Test
    void onePropertySelectsAPlatformAndAnotherTheGpu() throws Exception {
        Path pom = PROJECTS.resolve("learning/pom.xml");
        List<Artifact> arm = new MavenResolver(pom, Map.of("native.platform", "linux-arm64")).artifacts();
        assertThat(platforms(arm, "opencv")).containsExactly("linux-arm64");
        assertThat(platforms(arm, "pytorch")).isEmpty();

        List<Artifact> gpu = new MavenResolver(pom, Map.of("akkord.gpu", "true")).artifacts();
        assertThat(platforms(gpu, "pytorch")).contains("linux-x86_64-gpu").doesNotContain("linux-x86_64");
    }

    /** An update for an advisory must reach those too who get the library through another one. */
    @Test
    void aProjectReceivesEachLibraryInTheVersionThatTheLauncherHas() throws Exception {
        List<String> launcher = Stream.of(Files.readString(Path.of("../../../target/classpath.txt"))
                        .split(":"))
                .map(jar -> Path.of(jar).getFileName().toString())
                .toList();

        assertThat(received)
                .filteredOn(
                        library -> launcher.stream().anyMatch(jar -> jar.matches(library.getArtifactId() + "-\\d.*")))
                .filteredOn(library -> launcher.stream()
                        .noneMatch(jar -> jar.startsWith(library.getArtifactId() + "-" + library.getVersion())))
                .extracting(Artifact::getArtifactId)
                .as("only annotations and the CBOR module may differ (see portable-cbor.version in the root pom)")
                .isSubsetOf("jackson-dataformat-cbor", "error_prone_annotations");
    }

    private static List<String> platforms(List<Artifact> artifacts, String library) {
        return artifacts.stream()
                .filter(artifact -> artifact.getArtifactId().equals(library))
                .map(Artifact::getClassifier)
                .filter(classifier -> !classifier.isEmpty())
                .toList();
    }
}
