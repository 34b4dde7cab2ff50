package io.akkord.samples.drill;

import io.akkord.api.AkkordException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.spi.ToolProvider;

/** Compiles the program of a drill into a jar. It is kept as a source, because every node has the classes of this build already. */
public final class CompiledProgram {

    private CompiledProgram() {}

    /** The source of a class, which is a resource beside the drill. */
    public static String source(Class<?> drill, String simpleName) throws IOException {
        try (InputStream text = Objects.requireNonNull(drill.getResourceAsStream(simpleName + ".java"))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** @param folder a new one */
    public static Path jar(Path folder, String mainClass, String text) throws IOException {
        Path source =
                Files.createDirectories(folder).resolve(mainClass.substring(mainClass.lastIndexOf('.') + 1) + ".java");
        Files.writeString(source, text);
        String classes = folder.resolve("classes").toString();
        Path jar = folder.resolve("program.jar");
        run("javac", "-proc:none", "-source", "17", "-target", "17", "-d", classes, source.toString());
        run("jar", "--create", "--file", jar.toString(), "--main-class", mainClass, "-C", classes, ".");
        return jar;
    }

    private static void run(String name, String... arguments) {
        ToolProvider tool = ToolProvider.findFirst(name)
                .orElseThrow(() -> new AkkordException("this Java has no " + name + "; set JAVA_HOME to a JDK"));
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        if (tool.run(out, out, arguments) != 0) {
            throw new AkkordException(
                    name + " failed on the drill's program: " + said.toString(StandardCharsets.UTF_8));
        }
    }
}
