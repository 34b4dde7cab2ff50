package io.akkord.cluster.cli.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.CommandRun;
import io.akkord.cluster.cli.SampleProgram;
import io.akkord.cluster.cli.output.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubmitCommandTest {

    /** Where a class file has the lower byte of the version of Java that it needs. */
    private static final int MAJOR_VERSION = 7;

    @TempDir
    Path directory;

    @AfterEach
    void forgetTheCluster() {
        System.clearProperty("akkord.cluster");
        com.typesafe.config.ConfigFactory.invalidateCaches();
    }

    @Test
    void theProgramGetsItsArgumentsAndTheCluster() throws IOException {
        Path jar = jar(SampleProgram.class.getName());
        CommandRun run = CommandRun.of("submit", jar.toString(), "--cluster", "a:1,b:2", "--", "--one", "two");
        assertThat(run.err()).isEmpty();
        assertThat(run.code()).isZero();
        assertThat(SampleProgram.arguments).containsExactly("--one", "two");
        assertThat(SampleProgram.cluster).isEqualTo("a:1,b:2");
    }

    @Test
    void theMainClassMayBeNamed() throws IOException {
        Path jar = jar("");
        assertThat(CommandRun.of("submit", jar.toString(), "--main", SampleProgram.class.getName(), "--", "x")
                        .code())
                .isZero();
        assertThat(SampleProgram.arguments).containsExactly("x");
    }

    @Test
    void whatIsMissingIsNamed() throws IOException {
        Path jar = jar("");
        assertThat(CommandRun.of("submit", jar.toString()).err()).contains("names no main class", "--main");
        assertThat(CommandRun.of("submit", jar.toString(), "--main", "no.Such").err())
                .contains("there is no class no.Such in " + jar);
        assertThat(CommandRun.of("submit", jar.toString(), "--main", "java.lang.String")
                        .err())
                .contains("has no method public static void main");
        CommandRun nowhere = CommandRun.of("submit", "none.jar");
        assertThat(nowhere.err()).contains("there is no jar none.jar").doesNotContain("--classpath");
        assertThat(nowhere.code()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void anErrorOfTheProgramEndsTheCommand() throws IOException {
        CommandRun run =
                CommandRun.of("submit", jar(SampleProgram.class.getName()).toString(), "--", "fail");
        assertThat(run.code()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("the program's own error");
    }

    @Test
    void aMainClassNeedNotBePublic() throws IOException {
        assertThat(run("class Program { public static void main(String[] words) {} }"))
                .isEqualTo(new CommandRun(ExitCode.OK, "", ""));
        assertThat(run("class Program { public void main(String[] words) {} }").err())
                .contains("has no method public static void main");
    }

    @Test
    void whatAProgramThrowsIsNamedWhateverItIs() throws IOException {
        for (String body : List.of(
                "public static void main(String[] words) { throw new AssertionError(\"the deepest reason\"); }",
                "static int first = Integer.parseInt(\"the deepest reason\"); public static void main(String[] words) {}")) {
            CommandRun run = run("class Program { " + body + " }");
            assertThat(run.err()).contains("the deepest reason").doesNotContain("\tat ");
            assertThat(run.code()).isEqualTo(ExitCode.FAILED);
        }
    }

    @Test
    void aProgramThatCannotBeLoadedIsRefusedWithTheReason() throws IOException {
        Path program =
                compile("class Program extends Base { public static void main(String[] words) {} } class Base {}");
        byte[] bytes = Files.readAllBytes(program);
        bytes[MAJOR_VERSION] = 99;
        Files.write(program, bytes);
        assertUnloadable("more recent version of the Java Runtime");

        compile("class Program extends Base { public static void main(String[] words) {} } class Base {}");
        Files.delete(program.resolveSibling("Base.class"));
        assertUnloadable("Base");
    }

    private void assertUnloadable(String reason) throws IOException {
        CommandRun run = runCompiled();
        assertThat(run.err()).contains("class Program", "cannot be loaded", reason, "--classpath");
        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    }

    private CommandRun run(String source) throws IOException {
        compile(source);
        return runCompiled();
    }

    private CommandRun runCompiled() throws IOException {
        return CommandRun.of("submit", jar("Program").toString(), "--classpath", directory.toString());
    }

    /** The class file of the class Program; those of others are beside it. */
    private Path compile(String source) throws IOException {
        Path file = Files.writeString(directory.resolve("Program.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, file.toString()))
                .isZero();
        return directory.resolve("Program.class");
    }

    private Path jar(String mainClass) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        if (!mainClass.isEmpty()) {
            manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, mainClass);
        }
        Path jar = directory.resolve("program.jar");
        try (OutputStream file = Files.newOutputStream(jar)) {
            new JarOutputStream(file, manifest).close();
        }
        return jar;
    }
}
