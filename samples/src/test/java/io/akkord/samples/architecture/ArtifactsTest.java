package io.akkord.samples.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.storage.internal.natives.NativeArtifact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the POMs promise to those who depend on them, and what Akkord tells those who lack a jar. */
class ArtifactsTest {

    private static final Throwable FAILURE = new UnsatisfiedLinkError("no library");

    @Test
    void aProfileByOperatingSystemIsActiveOnlyWhenThePlatformOfTheHostIsAskedFor() throws IOException {
        List<Path> poms;
        // The modules of the archives lie deeper, and are not published.
        try (Stream<Path> files = Files.walk(Path.of(".."), 4)) {
            poms = files.filter(file -> file.endsWith("pom.xml")).toList();
        }
        for (Path pom : poms) {
            assertThat(matches("(?s)<activation>.*?</activation>", Files.readString(pom)))
                    .as("in %s", pom)
                    .filteredOn(activation -> activation.contains("<os>"))
                    .allMatch(activation -> activation.contains("<name>native.platform</name>"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void theAdviceForAMissingLibraryNamesTheVersionsOfThisBuild(NativeArtifact library) throws IOException {
        String advice = library.explain(FAILURE, "linux-x86_64", file -> false);

        assertThat(matches("(?<=<version>)[^<]+", advice))
                .isNotEmpty()
                .isSubsetOf(matches("(?<=\\.version>)[^<\\s]+", Files.readString(Path.of("../pom.xml"))));
    }

    @ParameterizedTest
    @EnumSource
    void aLibraryThatIsOnTheClassPathIsNotAdvised(NativeArtifact library) {
        assertThat(library.explain(FAILURE)).doesNotContain("lacks a jar");
    }

    @Test
    void theAdviceHasTheLinesForMavenAndGradleOnThatPlatform() {
        assertThat(NativeArtifact.OPENDAL.explain(FAILURE, "macosx-arm64", file -> file.endsWith(".class")))
                .isEqualTo("OpenDAL does not load on macosx-arm64, because the class path lacks a jar. Add to the"
                        + " dependencies in Maven: <dependency><groupId>org.apache.opendal</groupId>"
                        + "<artifactId>opendal</artifactId><version>0.48.2</version>"
                        + "<classifier>osx-aarch_64</classifier></dependency>"
                        + " or in Gradle: runtimeOnly(\"org.apache.opendal:opendal:0.48.2:osx-aarch_64\")");
        assertThat(NativeArtifact.LIBTORCH.explain(FAILURE, "linux-arm64", file -> false))
                .contains("it is built only for linux-x86_64, macosx-arm64");
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
