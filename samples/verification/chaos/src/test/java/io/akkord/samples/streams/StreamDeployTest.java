package io.akkord.samples.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.bag.Bags;
import io.akkord.stream.RecordStream;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.Streams;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A second version of a program takes over the streams of the first. [[a|b]] is a in the first version and b in the second. */
@Timeout(300)
class StreamDeployTest {
    private static final String SOURCE = """
            import io.akkord.bag.value.Pair;
            import io.akkord.stream.*;
            import java.time.Duration;
            record Gains([[|String note, ]]long sum) {}
            record Renames(long [[sum|total]]) {}
            record Account(String name[[|, String region]]) {}
            public class Deployed implements java.util.function.BiFunction<RecordStream<String>, String, RecordStream<?>> {
              static Pair<String, Gains> gains(long sum) { return new Pair<>("inside", new Gains([[|"", ]]sum)); }
              public RecordStream<?> apply(RecordStream<String> lines, String name) {
                Duration day = Duration.ofDays(1);
                KeyedStream<String, String> all = lines.keyBy(line -> "all");
                return switch (name) {
                  case "gains" -> all.<Pair<String, Gains>>reduce(day, line -> gains(Long.parseLong(line)),
                      (a, b) -> gains(a.second().sum() + b.second().sum())).map(pair -> pair.second().second().sum());
                  case "renames" -> all.<Renames>reduce(day, line -> new Renames(1), (a, b) -> a);
                  case "key" -> lines.keyBy(line -> new Account("ada"[[|, null]])).<Long>reduce(day, line -> 1L, Long::sum);
                  default -> lines;
                };
              }
            }
            """;

    private static final StreamOptions ONCE = StreamOptions.DEFAULT.availableNow();

    @TempDir
    Path directory;

    private record Version(
            Session session, Path directory, BiFunction<RecordStream<String>, String, RecordStream<?>> programs) {
        StreamHandle start(String name, String out, StreamOptions options) {
            RecordStream<String> lines =
                    Streams.in(session).text(Folder.of(directory.resolve("in").toString()));
            return programs.apply(lines, name)
                    .start(name, JsonFiles.in(directory.resolve(out).toString()), options);
        }

        List<String> written(String out) {
            return Bags.in(session).lines(directory.resolve(out).toString()).toList();
        }
    }

    @Test
    void aChangedValueIsMigratedAndWhatCannotBeIsRefusedAtTheStart() throws Exception {
        run(1, "100\n", version -> {
            List.of("gains", "renames", "key")
                    .forEach(name -> version.start(name, name, ONCE).await());
            version.start("left-running", "former", StreamOptions.DEFAULT).awaitRound();
        });
        run(2, "5\n", version -> {
            version.start("gains", "gains", ONCE.withParallelism(3)).await();
            assertThat(version.written("gains")).containsExactly("100", "105");

            assertThatThrownBy(() -> version.start("renames", "renames", ONCE))
                    .hasMessageContaining("@JsonAlias(\"sum\")");
            assertThatThrownBy(() -> version.start("key", "key", ONCE)).hasMessageContaining("keys cannot be migrated");
            assertThat(Streams.in(version.session()).attach("key").status().state())
                    .isEqualTo(StreamStatus.State.PAUSED);

            version.start("left-running", "later", ONCE).await();
            assertThat(version.written("later"))
                    .as("the former program is not resumed")
                    .containsExactly("\"5\"");
        });
    }

    @SuppressWarnings("unchecked") // the source says so
    private void run(int number, String input, Consumer<Version> steps) throws Exception {
        Files.writeString(Files.createDirectories(directory.resolve("in")).resolve(number + ".txt"), input);
        Path classes = Files.createDirectory(directory.resolve("v" + number));
        Path source = Files.writeString(
                classes.resolve("Deployed.java"), SOURCE.replaceAll("\\[\\[(.*?)\\|(.*?)]]", "$" + number));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                source.toString()))
                .isZero();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Object programs = loader.loadClass("Deployed").getConstructor().newInstance();
            Thread.currentThread().setContextClassLoader(loader);
            try (Session session = Akkord.local(directory.resolve("journal"))) {
                steps.accept(new Version(
                        session, directory, (BiFunction<RecordStream<String>, String, RecordStream<?>>) programs));
            }
        } finally {
            Thread.currentThread().setContextClassLoader(getClass().getClassLoader());
        }
    }
}
