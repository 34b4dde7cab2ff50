package io.akkord.samples.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.learn.tree.lightgbm.NativeLibrary;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The guides are compiled, and run one after the other in a program of their own. */
@Timeout(300)
class GuidesTest {

    private final List<GuideProgram> guides = Stream.of(
                    "first-program",
                    "coming-from",
                    "graphs",
                    "futures",
                    "effects",
                    "values",
                    "waiting",
                    "sharing",
                    "tables",
                    "bags",
                    "streams",
                    "stream-connectors",
                    "stream-kafka",
                    "stream-databases",
                    "stream-files",
                    "learning",
                    "models",
                    "evaluation",
                    "networks",
                    "testing")
            .filter(GuidesTest::hasItsLibraries)
            .map(name -> new GuideProgram(Page.read(Path.of("../docs/" + name + ".md"))))
            .toList();

    @TempDir
    Path directory;

    /** The tests of these libraries say so where they are missing. */
    private static boolean hasItsLibraries(String page) {
        return switch (page) {
            case "learning", "models" -> NativeLibrary.loads();
            case "networks" -> OS.LINUX.isCurrentOs()
                    && System.getProperty("os.arch").equals("amd64");
            default -> true;
        };
    }

    /** Runs the guides in these packages. */
    public static void main(String[] packages) throws ReflectiveOperationException {
        try (Session akkord = Akkord.local()) {
            for (String each : packages) {
                Class.forName(each + ".Guide").getMethod("run", Session.class).invoke(null, akkord);
            }
        }
    }

    @Test
    void theCodeOfTheGuidesPrintsWhatTheySay() throws Exception {
        String classPath = System.getProperty("java.class.path") + File.pathSeparator + directory;
        compile(classPath);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xlog:disable",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=256m",
                "-cp",
                classPath,
                GuidesTest.class.getName()));
        guides.forEach(guide -> command.add(guide.packageName()));
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");

        Process program = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();

        try {
            assertThat(program.waitFor()).as(Files.readString(err)).isZero();
        } finally {
            program.destroyForcibly();
        }
        assertThat(Files.readAllLines(out))
                .isNotEmpty()
                .isEqualTo(guides.stream().flatMap(GuideProgram::promised).toList());
    }

    private void compile(String classPath) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8", "-cp", classPath));
        for (GuideProgram guide : guides) {
            Path file = Files.createDirectory(directory.resolve(guide.packageName()))
                    .resolve("Guide.java");
            arguments.add(Files.writeString(file, guide.source()).toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int code = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(code).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }
}
