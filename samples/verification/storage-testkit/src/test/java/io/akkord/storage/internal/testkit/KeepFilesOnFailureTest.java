package io.akkord.storage.internal.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

class KeepFilesOnFailureTest {

    /** The build does not run nested classes by itself. */
    static class Sample {
        static Path kept;

        @TempDir
        static Path shared;

        @BeforeEach
        void write(@TempDir Path own) throws IOException {
            kept = Path.of(System.getProperty(KeptFiles.PROPERTY));
            Files.createFile(shared.resolve("journal"));
            Files.createFile(own.resolve("log"));
        }

        @Test
        void passes() {}

        @Test
        void isSkipped() {
            Assumptions.abort();
        }

        @Test
        void fails() {
            fail();
        }

        @TestFactory
        DynamicTest failsDynamically() {
            return DynamicTest.dynamicTest("fails", this::fails);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"fails", "failsDynamically"})
    void aFailedTestKeepsItsOwnAndItsSharedFilesAndSaysWhere(String test) throws IOException {
        List<Failure> failures = run(test);

        try (Stream<Path> files = Files.walk(Sample.kept)) {
            assertThat(files.map(file -> file.getFileName().toString())).contains("Sample." + test, "log", "journal");
            assertThat(failures.get(0).getException()).hasStackTraceContaining("kept in " + Sample.kept);
        } finally {
            System.clearProperty(KeptFiles.PROPERTY);
            ServerProcess.delete(Sample.kept);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"passes", "isSkipped"})
    void anyOtherTestLeavesNothing(String test) {
        assertThat(run(test)).isEmpty();

        assertThat(Sample.kept).doesNotExist();
        assertThat(Sample.shared).doesNotExist();
    }

    private static List<Failure> run(String test) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectMethod(Sample.class, test))
                                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                                .configurationParameter(
                                        "junit.jupiter.tempdir.factory.default", KeepFilesOnFailure.class.getName())
                                .build(),
                        listener);
        return listener.getSummary().getFailures();
    }
}
