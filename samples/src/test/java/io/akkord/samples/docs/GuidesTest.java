package io.akkord.samples.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.learn.tree.internal.lightgbm.NativeLibrary;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the code of all pages, and runs it in one process, whose working directory the pages share. */
@Timeout(400)
class GuidesTest {

    private final List<GuideProgram> guides;

    GuidesTest() throws IOException {
        guides = Page.all(Path.of("..")).stream()
                .filter(page -> page.file().startsWith("../docs"))
                .map(GuideProgram::new)
                .filter(guide -> !guide.blocks().isEmpty())
                .toList();
    }

    /** Runs these classes. The snippets share a session, which is closed before the complete programs open theirs. */
    public static void main(String[] classes) throws ReflectiveOperationException {
        try (Session akkord = Akkord.local()) {
            for (String name : classes) {
                if (name.endsWith(".Guide")) {
                    announce(name).getMethod("run", Session.class).invoke(null, akkord);
                }
            }
        }
        for (String name : classes) {
            if (!name.endsWith(".Guide")) {
                announce(name).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
            }
        }
    }

    /** Marks where the output of a page begins. */
    private static Class<?> announce(String name) throws ClassNotFoundException {
        Class<?> type = Class.forName(name);
        System.out.println("\f" + type.getPackageName());
        return type;
    }

    @Test
    void theCodeOfThePagesPrintsWhatTheySay(@TempDir Path directory) throws Exception {
        Map<String, String> sources = new HashMap<>();
        guides.forEach(guide -> sources.putAll(guide.sources()));
        Snippets.assertCompile(sources, directory);
        List<GuideProgram> runnable =
                guides.stream().filter(GuidesTest::hasItsLibraries).toList();

        String[] sections = run(runnable, directory).split("\f");

        assertThat(runnable).isNotEmpty();
        assertAll(runnable.stream()
                .map(guide -> () -> assertThat(Stream.of(sections)
                                .filter(section -> section.startsWith(guide.packageName() + System.lineSeparator()))
                                .flatMap(section -> section.lines().skip(1))
                                .map(String::stripTrailing))
                        .as("the output of %s", guide.page().file())
                        .isEqualTo(guide.promised().toList())));
    }

    @Test
    void quotedCodeIsInTheFileThatItNames() {
        for (GuideProgram guide : guides) {
            for (GuideProgram.Block block : guide.blocks()) {
                block.origin()
                        .ifPresent(origin -> assertThat(
                                        Page.read(Path.of("..", origin)).text())
                                .as("%s quotes %s", guide.page().file(), origin)
                                .contains(block.text().strip().split("\\s*[\n…]\\s*")));
            }
        }
    }

    /** The tests of these native libraries report it where they are missing. */
    private static boolean hasItsLibraries(GuideProgram guide) {
        if (guide.page().file().endsWith("networks.md")) {
            return OS.LINUX.isCurrentOs() && System.getProperty("os.arch").equals("amd64");
        }
        return !guide.packageName().contains("learning") || NativeLibrary.loads();
    }

    private static String run(List<GuideProgram> guides, Path directory) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xlog:disable",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=256m",
                "-Dfile.encoding=UTF-8",
                "-Dstdout.encoding=UTF-8",
                "-cp",
                System.getProperty("java.class.path") + File.pathSeparator + directory,
                GuidesTest.class.getName()));
        guides.stream().flatMap(GuideProgram::entryPoints).forEach(command::add);
        Path out = directory.resolve("guides.out");
        Path err = directory.resolve("guides.err");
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
        return Files.readString(out);
    }
}
