package io.akkord.execution.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The records of a library in two builds, of which the second has reordered them and added five components. */
class ChangedLibraryTest {

    private static final String SOURCE = """
            package io.akkord.shop;

            import java.util.*;

            public class Jobs {
              public record Settings([[String separator, int skipped|int skipped, boolean quotes, String separator,
                  Optional<String> comment, long limit, OptionalInt width, double share]]) {}

              public record Job(List<Settings> sources, Object ofUser) {}

              public static Object job(Object ofUser) {
                return new Job(List.of(new Settings([[";", 2|2, false, ";", Optional.empty(), 0, OptionalInt.empty(), 0]])), ofUser);
              }
            }
            """;

    private static final String USER =
            "public record Key(String city[[|, int zone]]) { public Key() { this(\"Ulm\"[[|, 0]]); } }";

    private static ClassLoader first;
    private static ClassLoader second;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        first = build(folder.resolve("first"), "$1");
        second = build(folder.resolve("second"), "$2");
    }

    private static ClassLoader build(Path classes, String side) throws IOException {
        String choice = "(?s)\\[\\[(.*?)\\|(.*?)]]";
        Path library = Files.createDirectories(classes.resolve("io/akkord/shop"));
        Files.createFile(library.resolve("moved.properties"));
        Path jobs = Files.writeString(library.resolve("Jobs.java"), SOURCE.replaceAll(choice, side));
        Path key = Files.writeString(classes.resolve("Key.java"), USER.replaceAll(choice, side));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", jobs.toString(), key.toString()))
                .isZero();
        return new URLClassLoader(new URL[] {classes.toUri().toURL()}, ChangedLibraryTest.class.getClassLoader());
    }

    private static Object job(ClassLoader build, Object ofUser) throws ReflectiveOperationException {
        return build.loadClass("io.akkord.shop.Jobs")
                .getMethod("job", Object.class)
                .invoke(null, ofUser);
    }

    private static ValueCodec codec(ClassLoader build) {
        return new ValueCodec(AllowList.everything(), build).forGraph(Conventions.DEFAULT);
    }

    @Test
    void aStoredResultIsReadByTheNamesOfItsMembers() throws ReflectiveOperationException {
        assertThat(codec(second).decode(codec(first).encode(job(first, "text"))))
                .isEqualTo(job(second, "text"));
    }

    @Test
    void aJobThatIsSubmittedAgainHasTheSameContentWhileTheNewComponentsSayNothing()
            throws ReflectiveOperationException {
        byte[] stored = new OperationEncoder(codec(first)).value(job(first, "text"), () -> "job");
        OperationEncoder later = new OperationEncoder(codec(second));

        assertThat(ValueCodec.haveSameContent(stored, later.value(job(second, "text"), () -> "job")))
                .isTrue();
        assertThat(ValueCodec.haveSameContent(stored, later.value(job(second, "other"), () -> "job")))
                .isFalse();
    }

    @Test
    void aUsersClassInsideItMustStillBeTheSameBecauseLibrariesPlaceObjectsByTheirBytes()
            throws ReflectiveOperationException {
        byte[] stored = codec(first)
                .encode(job(first, first.loadClass("Key").getConstructor().newInstance()));

        assertThatThrownBy(() -> codec(second).decode(stored))
                .hasMessageContaining("record Key has different components");
    }
}
